import { type Feature, later } from '../../declared/feature'
import { followUnreadable } from '../../stores/unreadable'
import { UnreadableMark } from './keyspace/unreadable-mark'

export const feature: Feature = {
  pages: [
    {
      path: '/cluster/health',
      help: 'operating/health',
      entry: { place: 10, name: words => words.clusterText.pages.health },
      Component: later('HealthPage', () => import('./health/health-page')),
    },
    {
      path: '/cluster/proof',
      help: 'operating/health',
      entry: { place: 30, name: words => words.clusterText.pages.proof },
      Component: later('ProofPage', () => import('./proof/proof-page')),
    },
    {
      path: '/cluster/maintenance',
      help: 'operating/health',
      entry: { place: 40, name: words => words.clusterText.pages.maintenance },
      Component: later('MaintenancePage', () => import('./maintenance/maintenance-page')),
    },
    {
      path: '/admin/keyspace',
      help: 'operating/health',
      entry: { place: 50, name: words => words.adminText.pages.keyspace },
      Component: later('KeyspacePage', () => import('./keyspace/keyspace-page')),
    },
    {
      path: '/admin/unreadable',
      help: 'operating/health',
      entry: { place: 60, name: words => words.adminText.pages.unreadable, Mark: UnreadableMark },
      Component: later('UnreadablePage', () => import('./keyspace/unreadable-page')),
    },
  ],
  parts: [
    {
      slot: 'corner',
      place: 10,
      needs: 'admin',
      Component: later('Alerts', () => import('./alerts/alerts')),
    },
  ],
  feeds: [{ needs: 'admin', follow: followUnreadable }],
}
