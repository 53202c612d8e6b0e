import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  pages: [{ path: '/manage/halls/move/*', Component: later('MoveRoutes', () => import('./move-routes')) }],
}
