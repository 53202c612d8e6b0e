import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  evening: [
    {
      place: 10,
      path: 'holds',
      name: words => words.houseSeatsText.title,
      help: 'counter/house-seats',
      needs: 'cashier',
      keys: 'Alt+R',
      endsWithCancellation: true,
      Summary: loadedLater('HouseSeatsSummary', () => import('./summaries')),
      Component: loadedLater('HouseSeatsPage', () => import('./house-seats-page')),
    },
    {
      place: 20,
      path: 'guests',
      name: words => words.guestListsText.title,
      help: 'counter/house-seats#add-names-to-a-guest-list',
      needs: 'cashier',
      endsWithCancellation: true,
      Summary: loadedLater('GuestsSummary', () => import('./summaries')),
      Component: loadedLater('GuestsPage', () => import('./guests-page')),
    },
  ],
}
