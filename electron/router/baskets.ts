import { type Base, type Routes, signedIn } from './base'
import { passOn } from './pass-on'
import { type RouterOptions, running } from './services'

export const basketsRoutes = (base: Base, options: RouterOptions): Routes<'baskets'> => {
  const selling = () => running(options).selling
  const baskets = () => selling().baskets
  return passOn(base, 'baskets', baskets, {
    aside: base.baskets.aside.handler(({ signal }) => baskets().aside.follow(undefined, signal)),
    everywhere: base.baskets.everywhere.handler(({ signal }) =>
      baskets().everywhere.follow(undefined, signal),
    ),
    extend: base.baskets.extend.handler(async ({ input, context }) =>
      selling().view(await baskets().extend(signedIn(context), input)),
    ),
    putAside: base.baskets.putAside.handler(async ({ input, context }) =>
      selling().view(await baskets().putAside(signedIn(context), input)),
    ),
    recall: base.baskets.recall.handler(async ({ input, context }) =>
      selling().view(await baskets().recall(signedIn(context), input)),
    ),
    takeOver: base.baskets.takeOver.handler(async ({ input, context }) =>
      selling().view(await baskets().takeOver(signedIn(context), input)),
    ),
    holdGroup: base.baskets.holdGroup.handler(async ({ input, context }) => {
      const { basket, ...rest } = await baskets().holdGroup(signedIn(context), input)
      return { basket: selling().view(basket), ...rest }
    }),
  })
}
