import type { Feature } from '../../declared/feature'
import { followMissing } from '../../stores/missing'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  pages: [
    {
      path: '/cluster/backups',
      help: 'operating/backups',
      entry: { place: 20, group: 'system', also: 'backups', name: words => words.clusterText.pages.backups },
      Component: loadedLater('BackupsPage', () => import('./backups-page')),
    },
  ],
  parts: [
    {
      slot: 'counter-top',
      place: 10,
      needs: 'cashier',
      Component: loadedLater('MissingStrip', () => import('./missing-strip')),
    },
  ],
  feeds: [{ needs: 'cashier', notInTraining: true, follow: followMissing }],
}
