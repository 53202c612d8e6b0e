import { count } from './format'

export const languagesText = {
  own: 'Language',
  ofTickets: (language: string) => `Tickets: ${language}`,
  title: 'Languages',
  books: 'Receipts, invoices and exports',
  tickets: 'Tickets',
  hint: 'Each user chooses their own screen language. If you use two languages here, cashiers can press Alt+Y to change the language of a customer’s tickets.',
  names: (language: string) => `Your translations: ${language}`,
  namesHint: 'One per line, such as Stalls = Parkett',
  wrongLine: (line: number) =>
    `Line ${line} must have the form name = translation, with up to 200 characters on each side.`,
  tooMany: (most: number) => `You can translate up to ${count(most)} names.`,
}
