import type { Base, Routes } from './base'
import { signedIn } from './base'
import { passOn } from './pass-on'
import { type RouterOptions, running } from './services'

export const blocksRoutes = (base: Base, options: RouterOptions): Routes<'blocks'> => {
  const blocks = () => running(options).selling.blocks
  return passOn(base, 'blocks', blocks, {
    unblockIntoBasket: base.blocks.unblockIntoBasket.handler(async ({ input, context }) =>
      running(options).selling.view(await blocks().unblockIntoBasket(signedIn(context), input)),
    ),
  })
}
