import { type Feature, later } from '../../declared/feature'
import { useTerminal } from '../../stores/terminal'
import { setupPath } from '../../ui/paths'

export const feature: Feature = {
  pages: [
    {
      path: setupPath,
      help: 'operating/devices',
      entry: { place: 100, name: words => words.setupText.title },
      Component: later('SetupPage', () => import('./setup/setup-page')),
    },
    {
      path: '/cluster/tills',
      help: 'operating/tills',
      entry: { place: 50, name: words => words.clusterText.pages.tills },
      Component: later('TillsPage', () => import('./tills-page')),
    },
    {
      path: '/cluster/access',
      help: 'operating/tills',
      entry: { place: 60, name: words => words.clusterText.pages.access },
      Component: later('AccessPage', () => import('./access/access-page')),
    },
  ],
  parts: [
    {
      slot: 'strips',
      place: 40,
      needs: 'admin',
      useIsShown: () => useTerminal(({ welcome }) => welcome?.isSwitchedOn === false),
      Component: later('SwitchOnBanner', () => import('./switch-on-banner')),
    },
  ],
}
