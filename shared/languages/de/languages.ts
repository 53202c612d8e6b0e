import type { Catalogue } from '..'
import { count } from './format'

export const languagesText: Catalogue['languagesText'] = {
  own: 'Sprache',
  ofTickets: language => `Tickets: ${language}`,
  title: 'Sprachen',
  books: 'Belege, Rechnungen und Exporte',
  tickets: 'Tickets',
  hint: 'Die Sprache des Bildschirms wählt jede Person selbst. Wenn Sie hier zwei Sprachen verwenden, wechselt Alt+Y im Verkauf die Sprache der Tickets für einen Kunden.',
  names: language => `Ihre Bezeichnungen: ${language}`,
  namesHint: 'Eine je Zeile, etwa Parkett = Stalls',
  wrongLine: line => `Zeile ${line}: Schreiben Sie Name = Übersetzung, jeweils bis zu 200 Zeichen.`,
  tooMany: most => `Höchstens ${count(most)} Bezeichnungen.`,
}
