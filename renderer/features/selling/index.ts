import { type Feature, later } from '../../declared/feature'
import { appText } from '../../ui/text'
import { paletteText } from '../../ui/text'
import { toggleOverlay } from '../../ui/overlay'
import { followAside } from '../../stores/aside'
import { followBaskets } from '../../stores/baskets'
import { followEvents } from '../../stores/events'
import { showHouse } from '../../stores/house'
import { CounterScreen } from './counter-screen'
import { keyOf } from './keys/keys'
import { Users } from 'lucide-react'

export const feature: Feature = {
  screens: [{ place: 10, path: '/counter', name: appText.screens.counter, needs: 'cashier', Component: CounterScreen }],
  menu: [{ place: 30, needs: 'cashier', label: appText.cashierChange.title, Icon: Users, keys: keyOf('cashier'), choose: () => toggleOverlay('cashier') }],
  finders: [{ place: 20, heading: paletteText.events, screen: '/counter', find: async (...asked) => (await import('./events/finders')).eventsByName(...asked) }, { place: 40, heading: paletteText.mentions, screen: '/counter', find: async (...asked) => (await import('./events/finders')).eventsByText(...asked) }],
  feeds: [{ needs: 'cashier', follow: followEvents }, { needs: 'cashier', follow: followBaskets }, { needs: 'cashier', follow: followAside }, 
// The counter chooses the house that is followed. It ends with the session.
{ needs: 'cashier', follow: () => () => showHouse(undefined) }],
}
