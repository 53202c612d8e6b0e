import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  pages: [
    {
      path: '/admin/programs',
      help: 'operating/integrations',
      entry: { place: 20, group: 'people', also: 'programs', name: words => words.programsText.title },
      Component: loadedLater('ProgramsPage', () => import('./programs-page')),
    },
  ],
}
