import type { Catalogue } from '../..'
import { tickets } from '../format'

const done: Record<string, string> = {
  sale: 'Verkauft',
  'payment-begun': 'Verkauft',
  reservation: 'Reserviert',
  'invoice-issued': 'Berechnet',
  'card-asked': 'Umgetauscht',
  'card-replaced': 'Verkauft',
  exchange: 'Umgetauscht',
  refund: 'Erstattet',
  void: 'Storniert',
  'paid-back': 'Als ausgezahlt gebucht',
}

export const cutShortText: Catalogue['cutShortText'] = {
  title: (action, isDone) => {
    const word = done[action] ?? 'Geändert'
    return `${isDone ? word : `Nicht ${word.toLowerCase()}`}: Die Kasse fiel aus`
  },
  tickets,
  unknown: 'Hat der Kunde bezahlt, geben Sie das Geld zurück.',
  unlessGiven: 'Nur falls Sie es noch nicht zurückgegeben haben.',
  again: 'Der Auftrag ist unverändert: Wiederholen Sie es dort.',
  noCard: 'Die Karte wurde nicht belastet.',
  askedCard: 'Wurde die Karte belastet, klären Sie die offene Kartenzahlung.',
  noGift: 'Von der Geschenkkarte wurde nichts abgebucht.',
  left: {
    title: 'Vom Publikumsfenster an die Kasse verwiesen',
    why: { 'not-printed': 'Foyer: bezahlt, nicht gedruckt', 'card-unknown': 'Foyer: Kartenzahlung klären' },
    print: 'Drucken',
    settle: 'Klären',
    at: till => `an ${till}`,
  },
  given: 'Zurückgegeben',
  read: 'OK',
}
