import type { Catalogue } from '../..'
import { count } from '../format'

export const reportPeriodText: Catalogue['reportPeriodText'] = {
  period: 'Zeitraum',
  periods: {
    today: 'Heute',
    yesterday: 'Gestern',
    week: 'Diese Woche',
    '28-days': 'Letzte 28 Tage',
    month: 'Dieser Monat',
    'last-month': 'Letzter Monat',
    year: 'Dieses Jahr',
    'last-year': 'Letztes Jahr',
    everything: 'Alles',
  },
  ownDays: 'Eigene Tage',
  from: 'Erster Tag',
  until: 'Letzter Tag',
}

export const overviewText: Catalogue['overviewText'] = {
  figures: {
    label: 'Kennzahlen',
    gross: 'Einnahmen',
    refunds: 'Erstattet',
    net: 'Erlös',
    due: sum => `${sum} noch zu erstatten`,
    wasDue: sum => `${sum} weniger zu erstatten`,
    tickets: 'Verkaufte Tickets',
    returned: tickets => `${count(tickets)} zurück`,
    orders: 'Aufträge',
    reserved: 'Reservierungen',
    against: days => `Verglichen mit ${days}`,
    until: hour => `bis heute ${hour} Uhr`,
    from: value => `zuvor ${value}`,
    ofTaken: share => `${share} der Einnahmen`,
    perTicket: amount => `${amount} je Ticket`,
    perOrder: sold => `je ${sold} Tickets`,
    asOfNow: 'Stand jetzt',
  },
  running: { title: 'Erlös, laufende Summe', added: sum => `${sum} kamen hinzu` },
  target: {
    name: 'Ziel',
    reached: (share, sum) => `${share} des Ziels von ${sum} für diese Tage`,
    missing: month => `Kein Ziel für ${month}`,
    set: 'Ziele setzen',
    title: year => `Ziele für ${year}`,
    about: 'Erlös aus Tickets, nach dem Monat des Verkaufs. Ein leerer Monat hat kein Ziel.',
    earlier: 'Das Jahr davor',
    later: 'Das Jahr danach',
    noAmount: 'Geben Sie einen Betrag ab null ein, etwa 25000.',
    save: 'Speichern',
  },
  received: {
    about: 'Kassenladen und Bank, für Tickets und Extras',
    extras: 'Extras im Zeitraum',
    refundsDonated: 'Gespendete Erstattungen',
    spent: sum =>
      `Geschenkkarten und Gutscheine, abzüglich der Erstattungen darauf: ${sum}. Das ist kein neues Geld.`,
  },
  cards: {
    types: 'Erlös nach Sparte',
    allOf: day => `${day}, ganzer Tag`,
    hours: 'Tickets je Stunde, letzte 28 Tage',
  },
}
