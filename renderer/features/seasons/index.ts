import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { seasonTicketPath } from '../../ui/paths'
import { appText } from '../../ui/text'

export const feature: Feature = {
  screens: [
    {
      place: 15,
      path: seasonTicketPath,
      isAside: true,
      name: appText.screens.seasons,
      also: 'packages',
      help: 'counter/season-tickets',
      needs: 'cashier',
      Component: loadedLater('SeasonScreen', () => import('./sale/season-screen')),
    },
  ],
  pages: [
    {
      path: '/manage/packages/*?',
      help: 'office/packages',
      entry: { place: 35, group: 'offers', also: 'packages', name: words => words.manageText.pages.packages },
      Component: loadedLater('PackageRoutes', () => import('./office/package-routes')),
    },
  ],
}
