import { type Feature, later } from '../../declared/feature'
import { followDrawers } from '../../stores/drawers'
import { appText } from '../../ui/text'

export const feature: Feature = {
  screens: [
    {
      place: 40,
      path: '/drawer',
      help: 'counter/drawer',
      name: appText.screens.drawer,
      needs: 'cashier',
      Component: later('DrawerScreen', () => import('./drawer-screen')),
    },
  ],
  parts: [
    {
      slot: 'settings',
      place: 10,
      needs: 'manager',
      Component: later('DrawersCard', () => import('./drawers-card')),
    },
  ],
  feeds: [{ needs: 'cashier', follow: followDrawers }],
}
