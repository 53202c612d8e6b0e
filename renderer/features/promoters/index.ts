import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { appText } from '../../ui/text'

export const feature: Feature = {
  screens: [
    {
      place: 90,
      path: '/organiser',
      help: 'office/promoters',
      name: appText.screens.organiser,
      needs: 'organiser',
      Component: loadedLater('PromoterScreen', () => import('./own/promoter-screen')),
    },
  ],
  pages: [
    {
      path: '/manage/organisers',
      help: 'office/promoters',
      entry: { place: 35, group: 'programme', also: 'organisers', name: words => words.promotersText.title },
      Component: loadedLater('PromotersPage', () => import('./promoters-page')),
    },
  ],
}
