import type { Feature } from '../../declared/feature'
import { followHealth } from '../../stores/cluster'
import { followUnreadable } from '../../stores/unreadable'
import { loadedLater } from '../../ui/loaded-later'
import { UnreadableMark } from './keyspace/unreadable-mark'

export const feature: Feature = {
  pages: [
    {
      path: '/cluster/health',
      help: 'operating/health',
      entry: { place: 10, group: 'system', also: 'health', name: words => words.clusterText.pages.health },
      Component: loadedLater('HealthPage', () => import('./health/health-page')),
    },
    {
      path: '/cluster/integrity',
      help: 'operating/health#run-an-integrity-check',
      entry: { place: 30, group: 'support', also: 'proof', name: words => words.clusterText.pages.integrity },
      Component: loadedLater('IntegrityCheckPage', () => import('./integrity-check/integrity-check-page')),
    },
    {
      path: '/cluster/maintenance',
      help: 'operating/health#maintain-the-nodes',
      entry: {
        place: 40,
        group: 'support',
        also: 'maintenance',
        name: words => words.clusterText.pages.maintenance,
      },
      Component: loadedLater('MaintenancePage', () => import('./maintenance/maintenance-page')),
    },
    {
      path: '/admin/keyspace',
      help: 'operating/health#inspect-the-stored-data',
      entry: { place: 50, group: 'support', also: 'keyspace', name: words => words.adminText.pages.keyspace },
      Component: loadedLater('KeyspacePage', () => import('./keyspace/keyspace-page')),
    },
    {
      path: '/admin/unreadable',
      help: 'operating/health#inspect-the-stored-data',
      entry: {
        place: 60,
        group: 'support',
        also: 'unreadable',
        name: words => words.adminText.pages.unreadable,
        Mark: UnreadableMark,
      },
      Component: loadedLater('UnreadablePage', () => import('./keyspace/unreadable-page')),
    },
  ],
  parts: [
    {
      slot: 'corner',
      place: 10,
      needs: 'admin',
      Component: loadedLater('Alerts', () => import('./alerts/alerts')),
    },
  ],
  feeds: [
    { needs: 'admin', follow: followUnreadable },
    { needs: 'admin', notInTraining: true, follow: followHealth },
  ],
}
