import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/halls/*?',
      help: 'office/halls',
      entry: { place: 20, name: words => words.manageText.pages.halls },
      Component: later('HallRoutes', () => import('./hall-routes')),
    },
  ],
}
