import { approved } from './approvals'
import { type Base, type Routes, signedIn } from './base'
import { passOn } from './pass-on'
import { type RouterOptions, running } from './services'

export const paperRoutes = (base: Base, options: RouterOptions): Routes<'paper'> => {
  const paper = () => running(options).paper
  const routes = base.paper
  return passOn(base, 'paper', paper, {
    // A page that comes back starts from a snapshot: only how it is now is of use.
    jobs: routes.jobs.handler(({ signal }) => paper().desk.follow(undefined, signal)),
    print: routes.print.handler(({ input }) => paper().print(input)),
    reprint: routes.reprint.handler(async ({ input, context }) => {
      const { orderId: about, operationId } = input
      const by = approved(signedIn(context), options, { for: 'reprint', about, operationId })
      const order = await running(options).selling.reissue(by, input)
      return { order, ...(await paper().reprinted(order, input.places)) }
    }),
    retry: routes.retry.handler(async ({ input }) => {
      await paper().retry(input.jobId)
      return {}
    }),
    dismiss: routes.dismiss.handler(async ({ input }) => {
      await paper().dismiss(input.jobId)
      return {}
    }),
    testPage: routes.testPage.handler(() => {
      paper().testPage()
      return {}
    }),
    ticketKeys: routes.ticketKeys.handler(() => ({ terminals: paper().ticketKeys() })),
  })
}
