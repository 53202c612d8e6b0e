import type { RestoreProgress } from '#shared/backups/restoring'
import { Refusal } from '#shared/contract/refusals'
import type { SessionUser } from '#shared/users/session-contract'
import type { Restorer } from '../../services/backups/rescue'
import type { StatusBoard } from '../../terminal/status'
import { type Base, type Implemented, signedInAs } from './base'
import type { RouterPage } from './page'
import { type RouterOptions, running } from './services'
import { isUnlocked } from './standstill'

export const rescueRoutes = (base: Base, options: RouterOptions): Implemented<'rescue'> => {
  /** The latest restore. It is kept across restarts of the terminal, and `ended` is the status board from before a restart. */
  let begun: { restoreId: string | undefined; ended: StatusBoard | undefined } | undefined

  /** Rescue is unavailable while the nodes are starting or running. */
  const rescue = () => {
    const ways = options.rescue()
    if (!ways) throw new Refusal('STARTING', {})
    return ways
  }
  const startAgain = () => {
    rescue().leave()
    options.startAgain()
    return {}
  }
  /** When no one can sign in, anyone at the till is allowed to restore a backup. */
  const restorer = async (context: RouterPage & { user: SessionUser | undefined }): Promise<Restorer> => {
    if (options.rescue()) return rescue()
    if (isUnlocked(context, options)) return options.standstill.restorer()
    const { backups, welcome } = running(options)
    return backups.restorerFor(welcome().empty ? undefined : signedInAs(context, 'admin').username)
  }
  function progressOf(restoreId: string): RestoreProgress {
    if (begun?.restoreId !== restoreId) throw new Refusal('NOT_FOUND', { what: 'backup', id: restoreId })
    const { notStarted } = options.status.current
    if (notStarted !== undefined && options.status !== begun.ended)
      return { is: 'failed', reason: 'stopped', detail: notStarted }
    return options.services()?.backups.progressOf(restoreId) ?? { is: 'running', step: 'replacing' }
  }

  return base.rescue.router({
    nodes: base.rescue.nodes.handler(async () => ({ nodes: await rescue().nodes() })),
    backups: base.rescue.backups.handler(async ({ input, context }) =>
      (await restorer(context)).backups(input.folder),
    ),
    startAgain: base.rescue.startAgain.handler(startAgain),
    beginAnew: base.rescue.beginAnew.handler(async () => {
      await rescue().beginAnew()
      return startAgain()
    }),
    rebuild: base.rescue.rebuild.handler(async () => {
      await rescue().rebuild()
      return startAgain()
    }),
    decrypt: base.rescue.decrypt.handler(async ({ input, context }) =>
      (await restorer(context)).decrypt(input, input.key),
    ),
    preview: base.rescue.preview.handler(async ({ input, context }) =>
      (await restorer(context)).preview(input),
    ),
    restore: base.rescue.restore.handler(async ({ input: { folder, name, ...request }, context }) => {
      const needsOwnNodes =
        options.rescue() || (isUnlocked(context, options) && !options.standstill.nodeAgent())
      const ended = needsOwnNodes ? options.status : undefined
      await (await restorer(context)).restore({ folder, name }, request)
      begun = { restoreId: request.restoreId, ended }
      if (ended) options.startAgain()
      return {}
    }),
    progress: base.rescue.progress.handler(({ input }) => progressOf(input.restoreId)),
  })
}
