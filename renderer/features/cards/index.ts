import { isIntegrated } from '#shared/cards/card-device'
import type { Feature } from '../../declared/feature'
import { useCardRefunds } from '../../stores/card-refunds'
import { useTerminal } from '../../stores/terminal'
import { loadedLater } from '../../ui/loaded-later'
import { recallRefunds } from './recall-refunds'

export const feature: Feature = {
  parts: [
    {
      slot: 'strips',
      place: 20,
      needs: 'cashier',
      useIsShown: () => useTerminal(({ welcome }) => isIntegrated(welcome?.cardDevice)),
      Component: loadedLater('CardTerminalStrip', () => import('./card-terminal-strip')),
    },
    {
      slot: 'strips',
      place: 30,
      needs: 'cashier',
      useIsShown: () => useCardRefunds(({ refunds }) => refunds.length > 0),
      Component: loadedLater('CardRefundStrip', () => import('./card-refund-strip')),
    },
  ],
  feeds: [{ needs: 'cashier', notInTraining: true, follow: recallRefunds }],
  settings: [
    {
      page: 'till',
      place: 40,
      needs: 'manager',
      also: 'cardDevice',
      words: words => words.settingsText.cardDevice,
      Component: loadedLater('CardDeviceCard', () => import('./card-device-card')),
    },
  ],
}
