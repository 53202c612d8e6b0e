import type { Feature } from '../../declared/feature'
import { trainingId } from '../../transport/training-memory'
import { loadedLater } from '../../ui/loaded-later'
import { doorPath, useFollowedNotice } from './notice'

const notices = () => import('./notices')
const evening = () => import('./evening/entries-page')

const door: Feature = {
  stations: [
    { path: doorPath, Component: loadedLater('DoorStation', () => import('./station/door-station')) },
  ],
  evening: [
    {
      place: 50,
      path: 'door',
      name: ({ doorText }) => doorText.name,
      help: 'counter/door',
      needs: 'cashier',
      Summary: loadedLater('EntriesSummary', evening),
      Component: loadedLater('EntriesPage', evening),
    },
  ],
  parts: [
    {
      place: 55,
      slot: 'signed-out',
      needs: 'anyone',
      useIsShown: () => useFollowedNotice().isOffered,
      Component: loadedLater('DoorOffer', notices),
    },
    {
      place: 55,
      slot: 'strips',
      needs: 'cashier',
      useIsShown: () => useFollowedNotice().admitsSalesTo.length > 0,
      Component: loadedLater('AdmitsSalesStrip', notices),
    },
  ],
}

/** The door is unavailable in training mode. */
export const feature: Feature = trainingId ? {} : door
