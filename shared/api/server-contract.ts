import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { typedPath } from '../base/paths'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { serverSettings } from './venue-server'

/** Why the server is not listening: its port is in use or not permitted, its PEM files are unusable, or another error occurred. */
export const serverProblem = z.enum(['port-taken', 'port-denied', 'certificate', 'failed'])
export type ServerProblem = z.infer<typeof serverProblem>

const serverState = z.looseObject({
  /** Absent: the server is off. */
  settings: serverSettings.optional(),
  /** The server's URLs, such as `http://127.0.0.1:8480`. Empty while it is not listening. */
  addresses: z.array(z.string()),
  /** The till retries automatically. */
  problem: serverProblem.optional(),
})
export type ServerState = z.infer<typeof serverState>

const typedSettings = serverSettings.extend({
  tls: z.object({ certificateFile: typedPath, keyFile: typedPath }).optional(),
})

/** The venue's server at this till. */
export const venueServerContract = {
  /** Streams the server's current state and every change to it. */
  state: reads('manager').output(eventIterator(serverState)),
  /** The link to an event's kiosk page. Uses the venue's public address, and falls back to this server if it serves the kiosk. */
  eventLink: reads('manager')
    .input(z.strictObject({ eventId: id }))
    .output(z.looseObject({ link: z.string().optional() })),
  /** `null` turns the server off. Returns once the server is listening or has failed to start. */
  set: writes('admin')
    .input(z.strictObject({ operationId: id, settings: typedSettings.strict().nullable() }))
    .output(serverState)
    .errors(refusing('EDITED_MEANWHILE', 'BAD_PATH')),
}
