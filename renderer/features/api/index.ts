import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  pages: [
    {
      path: '/admin/programs',
      help: 'operating/programs',
      entry: { place: 20, name: words => words.programsText.title },
      Component: later('ProgramsPage', () => import('./programs-page')),
    },
  ],
}
