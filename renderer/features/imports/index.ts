import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/import',
      help: 'office/importing',
      entry: { place: 38, group: 'programme', also: 'imports', name: words => words.importsText.title },
      Component: loadedLater('ImportPage', () => import('./import-page')),
    },
  ],
}
