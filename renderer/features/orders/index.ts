import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { appText, paletteText } from '../../ui/text'

export const feature: Feature = {
  screens: [
    {
      place: 20,
      path: '/orders',
      help: 'counter/after-the-sale',
      name: appText.screens.orders,
      also: 'orders',
      needs: 'cashier',
      Component: loadedLater('OrdersScreen', () => import('./orders-screen')),
    },
  ],
  finders: [
    // Reservations come first: a typed surname usually belongs to a customer who has come to collect one.
    {
      place: 10,
      heading: paletteText.reservations,
      screen: '/orders',
      find: async (...asked) => (await import('./find/finders')).reservations(...asked),
    },
    {
      place: 30,
      heading: paletteText.orders,
      screen: '/orders',
      find: async (...asked) => (await import('./find/finders')).otherOrders(...asked),
    },
  ],
  actions: [{ name: words => words.actionsText.refund, also: 'refund', path: '/orders' }],
}
