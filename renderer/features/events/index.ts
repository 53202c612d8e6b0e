import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { paletteText } from '../../ui/text'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/events/*?',
      help: 'office/events',
      entry: { place: 10, group: 'programme', also: 'events', name: words => words.manageText.pages.events },
      Component: loadedLater('EventRoutes', () => import('./event-routes')),
    },
    {
      path: '/manage/productions/:productionId',
      partOf: '/manage/events',
      help: 'office/events#manage-a-production',
      Component: loadedLater('ProductionPage', () => import('./production/page/production-page')),
    },
    {
      path: '/manage/prices',
      help: 'office/events#edit-price-types-ticket-types-and-other-lists',
      entry: { place: 25, group: 'programme', also: 'prices', name: words => words.manageText.pages.prices },
      Component: loadedLater('PricesPage', () => import('./lists/lists-page')),
    },
    {
      path: '/manage/lists',
      help: 'office/events#edit-price-types-ticket-types-and-other-lists',
      entry: { place: 30, group: 'programme', also: 'lists', name: words => words.manageText.pages.lists },
      Component: loadedLater('ListsPage', () => import('./lists/lists-page')),
    },
  ],
  finders: [
    {
      place: 60,
      heading: paletteText.programme,
      screen: '/reports',
      find: async typed => (await import('./finder')).findInProgramme(typed),
    },
  ],
  actions: [{ name: words => words.setupText.firstEvent, also: 'newEvent', path: '/manage/events/new' }],
}
