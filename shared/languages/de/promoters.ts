import type { Catalogue } from '..'
import { commonText } from './common'
import { count, counted } from './format'

export const promotersText: Catalogue['promotersText'] = {
  title: 'Veranstalter',
  intro: 'Sie erhalten ihre Verkäufe per E-Mail und sehen nach der Anmeldung ihre Veranstaltungen.',
  none: 'Noch ist niemand Veranstalter.',
  person: 'Person',
  noAddress: 'keine E-Mail-Adresse',
  noPassword: 'ohne Anmeldung',
  noEvents: 'keine Veranstaltung',
  dismiss: 'Entfernen',
  dismissOne: name => `${name} entfernen`,
  newOne: 'Neuer Veranstalter',
  personHint: 'Suchen Sie Kunden nach Name oder E-Mail-Adresse.',
  nobody: 'Niemand passt. Legen Sie die Person zuerst unter Kunden an.',
  personMissing: 'Suchen Sie die Person und wählen Sie sie unten aus.',
  presenterMissing: 'Wählen Sie einen Namen. Er steht im Formular der Veranstaltung.',
  password: 'Neues Passwort',
  passwordHint:
    'Gilt zusammen mit der E-Mail-Adresse. Ein Passwort aus dem Kundenkonto gilt dann nicht mehr.',
  appoint: 'Zum Veranstalter machen',
  made: presenter => `Gespeichert. Diese Person sieht jetzt die Veranstaltungen von ${presenter}.`,
  quotas: {
    title: presenter => `Kontingent von ${presenter}`,
    about: 'Diese Plätze verkauft nur der Veranstalter. Es sind die letzten freien jeder Ticketart.',
    none: 'Es steht keine Veranstaltung bevor.',
    places: 'Kontingent',
    placesOf: (event, ticket) => `Kontingent für ${event}, ${ticket}`,
    wrong: most => `Geben Sie eine Zahl von 0 bis ${count(most)} ein.`,
    save: 'Speichern',
  },
}

export const promoterText: Catalogue['promoterText'] = {
  title: 'Meine Veranstaltungen',
  meaning: 'Verkauft enthält Freikarten. Erlös ist das Gezahlte mit Gebühren und Steuer, ohne Erstattetes.',
  noEvents: 'Noch ist keine Ihrer Veranstaltungen im Verkauf.',
  sales: 'Verkäufe',
  statement: 'Abrechnung',
  byDay: 'Verkäufe nach Tag',
  soFar: 'Bisher',
  today: 'Heute',
  yesterday: 'Gestern',
  nothingSold: 'Noch ist nichts verkauft.',
  left: event => `${commonText.placesLeft(event)} (${counted(event.capacity, 'Platz', 'Plätze')} insgesamt)`,
  settled: (mark, day) =>
    `Abrechnung ${mark} für alle ihre Veranstaltungen, abgeschlossen und als bezahlt gebucht am ${day}`,
  changedSince:
    'Die Verkäufe dieses Termins haben sich seither geändert. Das Haus rechnet den Unterschied in einem Nachtrag ab.',
  quota: {
    title: 'Kontingent',
    left: places => counted(places, 'Platz', 'Plätze'),
    none: 'Das Haus hält für Sie keine Plätze dieser Veranstaltung zum Verkauf bereit.',
    count: 'Anzahl',
    countWrong: most => `Geben Sie eine Zahl von 1 bis ${count(most)} ein.`,
    terms:
      'Eine Gebühr des Hauses kann hinzukommen. Die Kasse gibt die Tickets aus, sobald die Rechnung bezahlt ist.',
    sell: 'Auf meine Rechnung verkaufen',
    made: (invoice, total) => `Rechnung ${invoice} über ${total} ist ausgestellt.`,
  },
  invoices: {
    seats: 'Plätze',
    title: 'Meine Rechnungen',
    caption: 'Rechnungen für diese Veranstaltung',
    number: 'Rechnung',
    state: 'Status',
    paid: 'bezahlt',
    due: day => `fällig am ${day}`,
    cancelled: 'storniert',
  },
  mail: {
    morning: (presenter, day) => `${presenter}: Verkäufe vom ${day}`,
    afterPerformance: performance => `Endstand: ${performance}`,
  },
}
