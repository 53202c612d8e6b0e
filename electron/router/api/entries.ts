import { actorOf } from '#shared/api/api-keys'
import type { entryOperations } from '#shared/api/http/entries'
import { scanForProgram } from '../../services/door'
import type { Serving } from './serving'

export const entries: Serving<typeof entryOperations> = ({ door }) => ({
  createEntry: ({ code, ...wish }, { key, callId }) =>
    scanForProgram(door, code, { ...wish, scanId: callId, by: actorOf(key).username }),
})
