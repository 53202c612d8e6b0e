import type { Released } from '#shared/contract/selling'
import type { SessionUser } from '#shared/contract/session'
import { approved } from './approvals'
import { type Base, type Routes, signedIn } from './base'
import { type RouterOptions, running } from './services'

export const sellingRoutes = (base: Base, options: RouterOptions): Routes<'selling'> => {
  const selling = () => running(options).selling
  /** Who makes an order, with the yes to what is given away in it, and what they make it of. */
  const making = <Input extends { orderId: string; approval?: string | undefined }>(
    context: { user: SessionUser | undefined },
    { approval, ...input }: Input,
  ) => {
    const { orderId } = input
    const asked = { approval, for: 'sale' as const, about: orderId, operationId: orderId }
    return [approved(signedIn(context), options, asked), input] as const
  }
  return base.selling.router({
    // A page that comes back starts from a snapshot: the countdowns of the past are of no use.
    baskets: base.selling.baskets.handler(({ signal }) => selling().till.follow(undefined, signal)),
    hold: base.selling.hold.handler(async ({ input, context }) => {
      const released: Released[] = []
      const basket = await selling().hold(signedIn(context), input, own => released.push(own))
      return { ...selling().view(basket), ...(released.length > 0 && { released }) }
    }),
    overdue: base.selling.overdue.handler(async ({ input: { eventId } }) => ({
      places: (await selling().overdue.list()).flatMap(
        ({ lines, customerName: name, reservedUntil: until }) =>
          lines
            .filter(line => line.eventId === eventId)
            .map(({ areaId, slot }) => ({ areaId, slot, until, ...(name && { name }) })),
      ),
    })),
    retype: base.selling.retype.handler(async ({ input }) => selling().view(await selling().retype(input))),
    drop: base.selling.drop.handler(async ({ input }) => {
      const basket = await selling().drop(input.basketId, input.places)
      return { basket: basket && selling().view(basket) }
    }),
    release: base.selling.release.handler(async ({ input }) => {
      await selling().release(input.basketId)
      return {}
    }),
    commit: base.selling.commit.handler(({ input, context }) => selling().commit(...making(context, input))),
    reprice: base.selling.reprice.handler(async ({ input: { approval, ...input }, context }) => {
      const { basketId: about, operationId } = input
      const by = approved(signedIn(context), options, { approval, for: 'price-changed', about, operationId })
      return selling().view(await selling().reprice(by, input))
    }),
    quote: base.selling.quote.handler(({ input }) => selling().quote(input)),
    reserve: base.selling.reserve.handler(({ input, context }) =>
      selling().reserve(...making(context, input)),
    ),
    invoice: base.selling.invoice.handler(({ input, context }) =>
      selling().invoice(...making(context, input)),
    ),
    beginPayment: base.selling.beginPayment.handler(({ input, context }) =>
      selling().beginPayment(...making(context, input)),
    ),
    sellAtOnce: base.selling.sellAtOnce.handler(({ input, context }) =>
      selling().sellAtOnce(...making(context, input)),
    ),
    prepare: base.selling.prepare.handler(({ input }) => {
      selling().prepare(input)
      return {}
    }),
    told: base.selling.told.handler(({ input }) => {
      selling().told(input.ids)
      return {}
    }),
    settle: base.selling.settle.handler(async ({ input: { orderId } }) => {
      const receipt = await selling().settle(orderId)
      if (receipt) return { outcome: 'sold' as const, receipt }
      return { outcome: 'not-sold' as const, wasCutShort: selling().wasCutShort(orderId) }
    }),
  })
}
