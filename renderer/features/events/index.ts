import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/events/*?',
      help: 'office/events',
      entry: { place: 10, name: words => words.manageText.pages.events },
      Component: later('EventRoutes', () => import('./event-routes')),
    },
    {
      path: '/manage/lists',
      help: 'office/events',
      entry: { place: 30, name: words => words.manageText.pages.lists },
      Component: later('ListsPage', () => import('./lists/lists-page')),
    },
  ],
}
