import { count } from './format'

export const languagesText = {
  own: 'Language',
  ofTickets: (language: string) => `Tickets: ${language}`,
  title: 'Languages',
  books: 'Receipts, invoices and exports',
  tickets: 'Tickets',
  hint: 'Everybody chooses the language of their own screen. At the counter, Alt+Y changes the language of one customer’s tickets.',
  names: (language: string) => `Your own words: ${language}`,
  namesHint: 'One a line, such as Stalls = Parkett',
  wrongLine: (line: number) =>
    `Line ${line}: write the name, =, and its translation, each up to 200 characters.`,
  tooMany: (most: number) => `At most ${count(most)} names.`,
}
