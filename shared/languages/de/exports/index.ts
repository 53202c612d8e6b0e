// These strings are part of a file format. See en/exports/index.ts before changing any.

import type { Catalogue } from '../..'
import { bookings } from './bookings'
import { filters, tables } from './tables'

export const exportText: Catalogue['exportText'] = {
  tables,
  filters,
  bookings,
  cancelling: {
    fileNames: { all: 'Alle', phone: 'Telefonliste', bank: 'Bankliste' },
    headings: ['Auftrag', 'Name', 'Telefon', 'E-Mail', 'Betrag', 'Währung'],
    bankHeadings: ['Zahlart', 'Bezahlt am', 'Karte', 'Referenz'],
    ticketHeadings: ['Tickets', 'Stand'],
    states: {
      'has-tickets': 'Hat Tickets',
      'being-cancelled': 'Wird abgesagt',
      'no-place': 'Hat keinen Platz',
      reserved: 'Reserviert',
      paying: 'Kartenzahlung offen',
      due: 'Zu erstatten',
      'paid-back': 'Zurückgezahlt',
      'gift-card': 'Geschenkkarte',
      'other-date': 'Anderer Termin',
      'other-date-ended': 'Anderer Termin zurückgegeben',
      waiting: 'Warteliste',
      released: 'Nichts zu erstatten',
    },
  },
  subscribers: {
    fileName: 'abonnenten',
    headings: ['Kunde', 'Abos', 'Plätze', 'Stand', 'E-Mail', 'Telefon', 'Auftrag'],
    noName: 'Ohne Namen',
    figures: { renewed: 'Verlängert', new: 'Neu', waiting: 'Noch nicht bezahlt', lost: 'Nicht verlängert' },
    offers: {
      made: 'hat die Plätze aufgegeben',
      missed: 'hat die Frist versäumt',
      'not-made': 'hatte keine Reservierung',
    },
    marks: {
      lacks: date => `kein Platz für ${date}`,
      deposit: 'hat angezahlt',
      bounced: 'die E-Mail kam nicht an',
      noEmail: 'keine E-Mail-Adresse',
      seatsOf: name => `hat die Plätze von ${name}`,
    },
    oddNight: (when, seat) => `Am ${when}: ${seat}`,
  },
  donors: {
    fileName: 'spender',
    letterName: 'dankschreiben',
    // biome-ignore format: one row
    headings: ['Name', 'Vorname', 'Nachname', 'E-Mail', 'Anschrift', 'Ort', 'Region', 'Postleitzahl', 'Land', 'Jahr', 'Spenden', 'Summe', 'Währung'],
  },
  proof: {
    headings: [
      'Vorstellung',
      'Tickets alt',
      'Summe alt',
      'Tickets neu',
      'Summe neu',
      'Tickets, Differenz',
      'Differenz',
    ],
    changedHeadings: ['Hier geänderte Tickets', 'Hier geändert'],
    total: 'Summe',
    fileName: 'Abgleich',
  },
  agencyStatement: {
    fileName: 'abrechnung',
    headings: [
      'Vorstellung',
      'Auftrag der Vorverkaufsstelle',
      'Unser Auftrag',
      'Strichcodes',
      'Tickets laut Listen',
      'Davon von uns erstattet',
      'Verkauft für',
      'Von der Vorverkaufsstelle erstattet',
      'Geschuldet',
      'Währung',
    ],
  },
  planTemplate: {
    fileName: 'vorlage',
    lines: [
      ['Block', 'Reihe', 'Erster Platz', 'Letzter Platz', 'Anzahl', 'Preiszone', 'Art', 'Tür'],
      ['Parkett', 'A', '1', '14', '14', 'Vorn', '', '1'],
      ['Parkett', 'A', '15', '15', '1', 'Vorn', 'Rollstuhlplatz', '1'],
      ['Parkett', 'A', '16', '16', '1', 'Vorn', 'Begleitplatz', '1'],
      ['Parkett', 'B-H', '1', '16', '16', 'Vorn', '', '1'],
      ['Balkon', 'A', '1', '20', '20', 'Hinten', '', '2'],
      ['Galerie', '', '', '', '40', '', '', ''],
    ],
  },
  fileNames: {
    lists: {
      customers: 'Kunden',
      events: 'Vorstellungen',
      tickets: 'Verkaufte Tickets',
      'gift-cards': 'Geschenkkarten',
      vouchers: 'Gutscheine',
    },
    allLists: 'export',
    mailing: {
      newsletter: 'verteiler',
      post: 'briefe',
      telephone: 'anrufe',
      presenters: 'veranstalter',
      unsubscribed: 'abmeldungen',
    },
  },
  stored: {
    priceTypes: {
      adult: 'Vollpreis',
      child: 'Kind',
      concession: 'Ermäßigt',
      carer: 'Begleitung',
      infant: 'Kleinkind',
    },
    area: 'Saal',
    selfService: 'Selbstbedienung',
    onlineShop: 'Onlineshop',
    waitingList: 'Warteliste',
    guestList: 'Gästeliste',
    usualType: 'Veranstaltung',
    soldBefore: 'Vorher verkauft',
  },
}
