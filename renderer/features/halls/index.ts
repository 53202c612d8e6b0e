import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/halls/*?',
      help: 'office/halls',
      entry: { place: 20, group: 'programme', also: 'halls', name: words => words.manageText.pages.halls },
      Component: loadedLater('HallRoutes', () => import('./hall-routes')),
    },
  ],
}
