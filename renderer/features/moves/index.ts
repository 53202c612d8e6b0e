import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/halls/move/*',
      help: 'office/halls#move-a-performance-to-another-plan',
      Component: loadedLater('MoveRoutes', () => import('./move-routes')),
    },
  ],
}
