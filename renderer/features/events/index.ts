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
      path: '/manage/lists',
      help: 'office/events#keep-the-lists',
      entry: { place: 30, name: words => words.manageText.pages.lists },
      Component: loadedLater('ListsPage', () => import('./lists/lists-page')),
    },
  ],
}
