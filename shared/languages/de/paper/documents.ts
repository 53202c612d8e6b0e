import type { Catalogue } from '../..'
import { isOne, tickets } from '../format'

export const documentsText: Catalogue['documentsText'] = {
  title: 'Als PDF öffnen',
  tickets: chosen => (isOne(chosen) ? 'Ticket' : tickets(chosen)),
  printReceipt: 'Beleg drucken',
  sheets: 'Drei je Seite',
  refund: 'Erstattungsbeleg',
  receipt: { paid: 'Beleg', reserved: 'Reservierung', deposit: 'Anzahlungsbeleg' },
  gifts: 'Geschenkkarten',
  withGifts: 'Tickets und Geschenkkarten',
  invoice: 'Rechnung',
  opens: (what, name) => (what === 'sheets' ? 'Tickets, drei je Seite, als PDF' : `${name} als PDF`),
}
