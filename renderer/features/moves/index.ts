import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/halls/move/*',
      help: 'office/halls',
      Component: later('MoveRoutes', () => import('./move-routes')),
    },
  ],
}
