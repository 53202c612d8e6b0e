import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { typedPath } from '../base/paths'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { serverSettings } from './venue-server'

/** Why the server does not listen: its port is taken or not allowed, its PEM files are unusable, or something else. */
const serverProblem = z.enum(['port-taken', 'port-denied', 'certificate', 'failed'])
export type ServerProblem = z.infer<typeof serverProblem>

const serverState = z.looseObject({
  /** Absent: the server is off. */
  settings: serverSettings.optional(),
  /** Where it can be reached, such as `http://127.0.0.1:8480`. Empty while it does not listen. */
  addresses: z.array(z.string()),
  /** The till tries again by itself. */
  problem: serverProblem.optional(),
})
export type ServerState = z.infer<typeof serverState>

const typedSettings = serverSettings.extend({
  tls: z.object({ certificateFile: typedPath, keyFile: typedPath }).optional(),
})

/** The venue's server at this till. */
export const venueServerContract = {
  /** The state of the server, now and at each change. */
  state: reads('manager').output(eventIterator(serverState)),
  /** An event's page in the kiosk: at the venue's public address, or else at this server, if it has the window. */
  eventLink: reads('manager')
    .input(z.strictObject({ eventId: id }))
    .output(z.looseObject({ link: z.string().optional() })),
  /** `null` turns the server off. Answers when it listens, or knows why it cannot. */
  set: writes('admin')
    .input(z.strictObject({ operationId: id, settings: typedSettings.strict().nullable() }))
    .output(serverState)
    .errors(refusing('EDITED_MEANWHILE', 'BAD_PATH')),
}
