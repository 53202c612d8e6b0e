import type { Feature } from '../../declared/feature'
import { useIsEnabled } from '../../stores/terminal'
import { loadedLater } from '../../ui/loaded-later'
import { setupPath } from '../../ui/paths'

export const feature: Feature = {
  pages: [
    {
      path: setupPath,
      help: 'operating/installing#start-for-the-first-time',
      Component: loadedLater('SetupPage', () => import('./setup/setup-page')),
    },
    {
      path: '/cluster/tills',
      help: 'operating/tills',
      entry: { place: 25, group: 'system', also: 'tills', name: words => words.clusterText.pages.tills },
      Component: loadedLater('TillsPage', () => import('./tills-page')),
    },
    {
      path: '/cluster/access',
      help: 'operating/tills#connect-to-your-own-etcd-cluster',
      entry: { place: 60, group: 'support', also: 'access', name: words => words.clusterText.pages.access },
      Component: loadedLater('AccessPage', () => import('./access/access-page')),
    },
  ],
  parts: [
    {
      slot: 'strips',
      place: 40,
      needs: 'admin',
      useIsShown: () => !useIsEnabled(),
      Component: loadedLater('SwitchOnBanner', () => import('./switch-on-banner')),
    },
  ],
  actions: [{ name: words => words.setupText.title, also: 'setup', path: setupPath }],
}
