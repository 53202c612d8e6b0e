import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/events/*?',
      help: 'office/events',
      entry: { place: 10, name: words => words.manageText.pages.events },
      Component: loadedLater('EventRoutes', () => import('./event-routes')),
    },
    {
      path: '/manage/productions/:productionId',
      help: 'office/events#see-a-production',
      Component: loadedLater('ProductionPage', () => import('./production/page/production-page')),
    },
    {
      path: '/manage/lists',
      help: 'office/events#keep-the-lists',
      entry: { place: 30, name: words => words.manageText.pages.lists },
      Component: loadedLater('ListsPage', () => import('./lists/lists-page')),
    },
  ],
}
