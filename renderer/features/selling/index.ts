import { Users } from 'lucide-react'
import { useRoute } from 'wouter'
import type { Feature } from '../../declared/feature'
import { useTill } from '../../sale/page-till'
import { followAside } from '../../stores/aside'
import { followBaskets } from '../../stores/baskets'
import { followEvents } from '../../stores/events'
import { showInventory } from '../../stores/inventory'
import { loadedLater } from '../../ui/loaded-later'
import { toggleOverlay } from '../../ui/overlay'
import { appText, basketText, paletteText } from '../../ui/text'
import { CounterScreen } from './counter-screen'
import { keyOf } from './keys/keys'

export const feature: Feature = {
  screens: [
    {
      place: 10,
      path: '/counter',
      help: 'counter/selling',
      name: appText.screens.counter,
      also: 'counter',
      needs: 'cashier',
      Component: CounterScreen,
    },
  ],
  parts: [
    {
      slot: 'strips',
      place: 15,
      needs: 'cashier',
      useIsShown() {
        const [isCounter] = useRoute('/counter/*?')
        return useTill(({ sale }) => sale.step === 'device') && !isCounter
      },
      Component: loadedLater('CardWaitsStrip', () => import('./tender/card-waits-strip')),
    },
  ],
  menu: [
    {
      place: 30,
      needs: 'cashier',
      label: appText.cashierChange.title,
      Icon: Users,
      keys: keyOf('cashier'),
      choose: () => toggleOverlay('cashier'),
    },
  ],
  finders: [
    {
      place: 5,
      heading: basketText.recallTitle,
      screen: '/counter',
      find: async (...asked) => (await import('./basket/aside-finder')).basketsAside(...asked),
    },
    {
      place: 20,
      heading: paletteText.events,
      screen: '/counter',
      find: async (...asked) => (await import('./events/finders')).eventsByName(...asked),
    },
    {
      place: 40,
      heading: paletteText.mentions,
      screen: '/counter',
      find: async (...asked) => (await import('./events/finders')).eventsByText(...asked),
    },
  ],
  feeds: [
    { needs: 'cashier', follow: followEvents },
    { needs: 'cashier', follow: followBaskets },
    { needs: 'cashier', follow: followAside },
    // The counter chooses which inventory to subscribe to. Unsubscribe when the session ends.
    { needs: 'cashier', follow: () => () => showInventory(undefined) },
  ],
}
