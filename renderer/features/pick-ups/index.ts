import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { KeysWait } from '../../ui/next-screen'

export const feature: Feature = {
  evening: [
    {
      place: 30,
      path: 'pick-ups',
      name: words => words.pickUpsText.title,
      help: 'counter/collections',
      needs: 'cashier',
      endsWithCancellation: true,
      Summary: loadedLater('PickUpsSummary', () => import('./summary')),
      Component: loadedLater('PickUpsPage', () => import('./pick-ups-page')),
    },
  ],
  parts: [
    {
      slot: 'order',
      place: 10,
      needs: 'cashier',
      Component: loadedLater('OrderLine', () => import('./order-line'), KeysWait),
    },
  ],
}
