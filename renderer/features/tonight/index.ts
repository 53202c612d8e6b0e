import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { appText } from '../../ui/text'

export const feature: Feature = {
  screens: [
    {
      place: 15,
      path: '/tonight',
      help: 'counter/front-of-house',
      name: appText.screens.tonight,
      also: 'tonight',
      needs: 'cashier',
      Component: loadedLater('TonightScreen', () => import('./tonight-screen')),
    },
  ],
}
