import type { Feature } from '../../declared/feature'
import { followPaper } from '../../stores/paper'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  parts: [
    {
      slot: 'settings',
      place: 30,
      needs: 'manager',
      Component: loadedLater('PrinterCard', () => import('./printer-card')),
    },
    {
      slot: 'settings',
      place: 80,
      needs: 'admin',
      Component: loadedLater('TicketKeysCard', () => import('./ticket-keys-card')),
    },
  ],
  feeds: [{ needs: 'cashier', follow: followPaper }],
}
