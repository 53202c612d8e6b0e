import type { Feature } from '../../declared/feature'
import { followDrawers } from '../../stores/drawers'
import { loadedLater } from '../../ui/loaded-later'
import { appText } from '../../ui/text'

export const feature: Feature = {
  screens: [
    {
      place: 40,
      path: '/drawer',
      help: 'counter/drawer',
      helpAt: {
        '/drawer/count': 'counter/drawer#cash-up-count-and-close',
        '/drawer/closed': 'counter/drawer#the-z-report-and-the-safe',
        '/drawer/0': 'counter/drawer#the-z-report-and-the-safe',
      },
      name: appText.screens.drawer,
      needs: 'cashier',
      Component: loadedLater('DrawerScreen', () => import('./drawer-screen')),
    },
  ],
  parts: [
    {
      slot: 'settings',
      place: 10,
      needs: 'manager',
      Component: loadedLater('DrawersCard', () => import('./drawers-card')),
    },
  ],
  feeds: [{ needs: 'cashier', follow: followDrawers }],
}
