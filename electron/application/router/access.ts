import { Refusal } from '#shared/contract/refusals'
import { type Base, type Implemented, signedInAs } from './base'
import { type RouterOptions, running } from './services'
import { isUnlocked } from './standstill'

export const accessRoutes = (base: Base, options: RouterOptions): Implemented<'access'> => {
  const hasGivenWay = () => options.status.current.secondCluster?.needsCode === true
  /**
   * While the cluster rejects this till, no one can sign in, so anyone at the till is allowed to connect it to another
   * cluster. The computer's owner could do the same with command-line flags.
   */
  const access = base.access.use(({ context, next }) => {
    const stop = options.standstill.topology().stop?.is
    const isKeptOut = options.status.current.phase === 'kept-out' || stop === 'shut-out' || stop === 'clone'
    const isOpen =
      isKeptOut || hasGivenWay() || isUnlocked(context, options) || running(options).welcome().empty
    if (!isOpen) signedInAs(context, 'admin')
    return next()
  })
  return access.router({
    state: access.state.handler(() => options.access.state()),
    test: access.test.handler(async ({ input }) => ({
      nodes: await options.access.test(input.access, input.isEdit),
    })),
    save: access.save.handler(({ input }) => options.access.save(input.access, input.isEdit)),
    join: access.join.handler(({ input }) =>
      options.access.join(input.code, { hasGivenWay: input.evenIfSelling || hasGivenWay() }),
    ),
    forget: access.forget.handler(async () => {
      await options.access.forget()
      return {}
    }),
    findInviter: access.findInviter.handler(async ({ input }) => {
      const letsIn = await options.access.lookForInviter(input.host)
      if (!letsIn)
        throw new Refusal('INVITATION_UNUSABLE', { reason: letsIn === false ? 'revoked' : 'silent' })
      return {}
    }),
    startAgain: access.startAgain.handler(() => {
      options.startAgain()
      return {}
    }),
  })
}
