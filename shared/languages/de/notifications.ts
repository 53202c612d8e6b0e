import type { Catalogue } from '..'
import { seats } from './format'

export const newsText: Catalogue['newsText'] = {
  event: (name, when) => `${name} (${when})`,
  soldOut: event => `${event} ist ausverkauft.`,
  fewLeft: (event, left) => `Für ${event} gibt es nur noch ${seats(left)}.`,
  soon: (name, when) => `${name} steht bevor: ${when}.`,
  saleEnds: (event, when) => `Der Verkauf für ${event} endet am ${when}.`,
  ticketSaleEnds: (event, when, ticket) => `Der Verkauf von „${ticket}“ für ${event} endet am ${when}.`,
  rescheduled: (name, from, to) => `${name} wurde von ${from} auf ${to} verlegt.`,
  reseated: event => `Ihre Plätze für ${event} haben sich geändert.`,
  cancelled: event => `${event} ist abgesagt.`,
  placesBack: event => `Für ${event} gibt es wieder Plätze. Sie sind nicht für Sie reserviert.`,
  dueBack: (number, amount) => `Zum Auftrag ${number} erhalten Sie ${amount} zurück.`,
  givenBack: (number, amount) => `Zum Auftrag ${number} wurden ${amount} erstattet.`,
  donated: (number, amount) =>
    `Danke, dass Sie ${amount} aus dem Auftrag ${number} dem Haus als Spende lassen.`,
  donationSubject: number => `Ihre Spende (${number})`,
  refundSubject: number => `Ihre Erstattung (${number})`,
  reservationEnds: (number, event, when) => `Ihre Reservierung ${number} für ${event} läuft am ${when} ab.`,
  cardPending: (number, event) =>
    `Die Kartenzahlung zum Auftrag ${number} für ${event} ist noch offen. Bitte fragen Sie an der Kasse nach.`,
  invoiceDue: (number, event, amount, day) =>
    `Die Zahlung von ${amount} zum Auftrag ${number}, ${event}, ist noch offen. Sie ist am ${day} fällig.`,
  paperOut: till => `Der Drucker der Kasse ${till} hat kein Papier mehr.`,
  tillOffline: (till, when) => `Kasse ${till} ist seit ${when} nicht erreichbar.`,
  shiftOpen: (drawer, day) => `Die Schicht der Kassenlade ${drawer} vom ${day} ist noch offen.`,
  backupOld: when => `Die letzte geprüfte Sicherung ist vom ${when}.`,
  noBackup: 'Dieses Haus hat keine geprüfte Sicherung.',
  tillSubjects: {
    'paper-out': till => `${till} hat kein Papier mehr`,
    'till-offline': till => `${till} ist nicht erreichbar`,
  },
  subjects: {
    'few-left': 'Freie Plätze',
    'sold-out': 'Ausverkauft',
    'places-back': 'Wieder Plätze frei',
    soon: 'Demnächst',
    'sale-ends': 'Der Verkauf endet',
    rescheduled: 'Neuer Termin',
    reseated: 'Neue Plätze',
    cancelled: 'Abgesagt',
    'reservation-ends': 'Ihre Reservierung läuft ab',
    'card-pending': 'Zahlung offen',
    'invoice-due': 'Zahlung offen',
    'shift-open': 'Eine Schicht ist noch offen',
    'backup-old': 'Die Sicherung ist alt',
  },
}

export const notificationsText: Catalogue['notificationsText'] = {
  none: 'Bisher nichts. Hier erfahren Sie zum Beispiel, dass Papier fehlt oder eine Kasse nicht erreichbar ist.',
  unread: 'Neu',
  address: 'Ihre E-Mail-Adresse',
  goTo: address => `Ihre Mitteilungen gehen auch an ${address}.`,
  goNowhere: 'Mit einer Adresse erhalten Sie Ihre Mitteilungen auch per E-Mail.',
  noAddress: 'Geben Sie eine Adresse wie name@example.org ein, oder nichts.',
  save: 'Speichern',
}

export const subscriptionsText: Catalogue['subscriptionsText'] = {
  title: 'Bescheid geben, wenn …',
  intro:
    'Die Person erfährt, wenn die Vorstellung bevorsteht, verlegt oder abgesagt wird oder ihr Verkauf endet.',
  noEmail: 'Ohne E-Mail-Adresse erhält sie keine E-Mail.',
  event: 'Vorstellung',
  noEvent: 'Wählen Sie eine Vorstellung.',
  limit: 'Auch, wenn nur noch so viele Plätze frei sind',
  limitHint: 'Darf leer bleiben. 0 heißt ausverkauft. Eine schon erreichte Zahl löst nichts aus.',
  noNumber: 'Geben Sie eine ganze Zahl wie 10 ein, oder nichts.',
  subscribe: 'Benachrichtigen',
  waits: limit => `Auch, wenn es nur noch ${seats(limit)} gibt`,
  reached: limit => `Benachrichtigt, als es höchstens noch ${seats(limit)} gab`,
  waitsForPlaces: 'Auch, wenn wieder Plätze frei werden',
  endAll: 'Alle abbestellen',
  getsSales: 'Erhält als Veranstalter die Verkäufe per E-Mail',
  end: event => `Nicht mehr über ${event} benachrichtigen`,
}
