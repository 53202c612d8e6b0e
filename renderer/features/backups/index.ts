import { type Feature, later } from '../../declared/feature'
import { followMissing } from '../../stores/missing'

export const feature: Feature = {
  pages: [
    {
      path: '/cluster/backups',
      help: 'operating/backups',
      entry: { place: 20, name: words => words.clusterText.pages.backups },
      Component: later('BackupsPage', () => import('./backups-page')),
    },
  ],
  parts: [
    {
      slot: 'counter-top',
      place: 10,
      needs: 'cashier',
      Component: later('MissingStrip', () => import('./missing-strip')),
    },
  ],
  feeds: [{ needs: 'cashier', notInTraining: true, follow: followMissing }],
}
