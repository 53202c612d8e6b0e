import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { appText, paletteText } from '../../ui/text'

export const feature: Feature = {
  screens: [
    {
      place: 30,
      path: '/customers',
      help: 'counter/customers',
      name: appText.screens.customers,
      also: 'customers',
      needs: 'cashier',
      Component: loadedLater('CustomersScreen', () => import('./customers-screen')),
    },
  ],
  finders: [
    {
      place: 50,
      heading: paletteText.customers,
      screen: '/customers',
      find: async (...asked) => (await import('./finders')).customers(...asked),
    },
  ],
  actions: [
    { name: words => words.actionsText.newCustomer, path: '/customers/new' },
    {
      name: words => words.actionsText.retention,
      also: 'retention',
      path: '/customers/retention',
      needs: 'manager',
    },
  ],
}
