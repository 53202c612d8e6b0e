import { type Feature, later } from '../../declared/feature'
import { followPaper } from '../../stores/paper'

export const feature: Feature = {
  parts: [
    {
      slot: 'settings',
      place: 30,
      needs: 'manager',
      Component: later('PrinterCard', () => import('./printer-card')),
    },
    {
      slot: 'settings',
      place: 80,
      needs: 'admin',
      Component: later('TicketKeysCard', () => import('./ticket-keys-card')),
    },
  ],
  feeds: [{ needs: 'cashier', follow: followPaper }],
}
