import { actorOf } from '#shared/api/api-keys'
import type { entryOperations } from '#shared/api/http/entries'
import { scanForProgram } from '../../../services/door'
import type { ApiHandlers } from './serving'

export const entries: ApiHandlers<typeof entryOperations> = ({ door }) => ({
  createEntry: ({ code, ...request }, { key, callId }) =>
    scanForProgram(door, code, { ...request, scanId: callId, by: actorOf(key).username }),
})
