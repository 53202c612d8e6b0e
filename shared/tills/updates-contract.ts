import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { typedPath } from '../base/paths'
import { reads } from '../contract/procedure'
import { refusing } from '../contract/refusals'

/**
 * Why the till could not check for updates (`unreachable`, `no-release`) or did not install one. An update is not
 * installed if baskets are open, a show begins within three hours, or another voting node is down. It also fails if the
 * archive does not match its checksum, or cannot be unpacked and started.
 */
const updateProblem = z.enum([
  'unreachable',
  'no-release',
  'baskets',
  'show',
  'majority',
  'damaged',
  'failed',
])
export type UpdateProblem = z.infer<typeof updateProblem>

const updatesState = z.looseObject({
  version: z.string(),
  source: z.string().optional(),
  lookedAt: z.string().optional(),
  /** A till can install an update only if it runs from one of our packages and the source is a folder or an https address. */
  newer: z.looseObject({ version: z.string(), canInstall: z.boolean() }).optional(),
  isInstalling: z.boolean().optional(),
  problem: updateProblem.optional(),
})
export type UpdatesState = z.infer<typeof updatesState>

/** This till's updates. Nothing here changes the cluster, and `state` reports each outcome. */
export const updatesContract = {
  state: reads('admin').output(eventIterator(updatesState)),
  /** Saves the update source (a folder or web address) and checks it now. `null` stops checking for updates. */
  lookIn: reads('admin')
    .input(z.strictObject({ source: typedPath.nullable() }))
    .output(z.looseObject({}))
    .errors(refusing('BAD_PATH')),
  /** Installs the newer version alongside this one, and restarts the till. */
  install: reads('admin').input(z.strictObject({})).output(z.looseObject({})),
}
