import type { Feature } from '../../declared/feature'
import { followDrawers, useDrawerRequest } from '../../stores/drawers'
import { loadedLater } from '../../ui/loaded-later'
import { appText } from '../../ui/text'

export const feature: Feature = {
  screens: [
    {
      place: 40,
      path: '/drawer',
      help: 'counter/cash-drawer',
      helpAt: {
        '/drawer/count': 'counter/cash-drawer#cash-up-and-close-a-shift',
        '/drawer/closed': 'counter/cash-drawer#approve-a-z-report-or-count-the-safe',
        '/drawer/0': 'counter/cash-drawer#approve-a-z-report-or-count-the-safe',
      },
      name: appText.screens.drawer,
      also: 'drawer',
      needs: 'cashier',
      Component: loadedLater('DrawerScreen', () => import('./drawer-screen')),
    },
  ],
  feeds: [{ needs: 'cashier', follow: followDrawers }],
  settings: [
    {
      page: 'money',
      place: 10,
      needs: 'manager',
      also: 'drawerRules',
      words: words => words.drawerText.rules,
      Component: loadedLater('DrawersCard', () => import('./drawers-card')),
    },
  ],
  actions: (['open', 'count', 'spot', 'cashIn', 'cashOut', 'interim'] as const).map(act => ({
    name: words => words.actionsText.drawer[act],
    path: '/drawer',
    prepare: () => useDrawerRequest.setState({ act }),
  })),
}
