import type { Feature } from '../../declared/feature'
import { followPaper } from '../../stores/paper'
import { loadedLater } from '../../ui/loaded-later'

export const feature: Feature = {
  feeds: [{ needs: 'cashier', follow: followPaper }],
  settings: [
    {
      page: 'till',
      place: 30,
      needs: 'manager',
      also: 'printer',
      words: words => words.settingsText.printer,
      Component: loadedLater('PrinterCard', () => import('./printer-card')),
    },
    {
      page: 'selling',
      place: 80,
      needs: 'admin',
      also: 'ticketKeys',
      words: words => words.settingsText.ticketKeys,
      Component: loadedLater('TicketKeysCard', () => import('./ticket-keys-card')),
    },
  ],
}
