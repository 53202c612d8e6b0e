import { counted } from '#shared/languages/en/format'
import type { ValidatedShop } from '../../../../services/imports/venue/import'
import { harmless, type Imported } from '../kind'

/** @param end the outcome for the file */
export function reportOf(
  { read, shop, questions: all }: ValidatedShop,
  end: { sentences: string[]; isWritten: boolean; ok: boolean },
): Imported {
  const questions = all.toSorted((a, b) => a.line - b.line)
  const rejected = new Set(
    questions
      .filter(({ id }) => id !== 'date-order')
      .map(({ line, key, id }) => (id === 'twice' ? `${line} ${key}` : key)),
  ).size
  const [users, events] = [shop.users.length, shop.events.length]
  const ticketTypes = shop.events.reduce((sum, { offers }) => sum + offers.size, 0)
  const purchases = shop.sales.filter(sale => sale.purchase).length
  const found = [
    counted(users, 'user'),
    counted(events, 'event'),
    counted(ticketTypes, 'ticket type'),
    counted(purchases, 'purchase'),
  ]
  return {
    lines: [
      `Read ${counted(read, 'aggregate')}: ${found.join(', ')}.`,
      ...questions.map(({ line, key, text }) => `Line ${line}, ${key}: ${text}`),
      ...(shop.unreadFields.length > 0
        ? [
            `These fields are not part of TickETCD’s format and were ignored: ${shop.unreadFields.join(', ')}.`,
          ]
        : []),
      ...end.sentences,
    ].map(harmless),
    result: {
      read,
      written: end.isWritten ? read - rejected : 0,
      rejected,
      users,
      events,
      ticketTypes,
      purchases,
      questions,
      ok: end.ok,
    },
  }
}

/** The report for an outcome without figures. */
export const plainReport = (sentences: string[], ok: boolean): Imported => ({
  lines: sentences.map(harmless),
  result: {
    read: 0,
    written: 0,
    rejected: 0,
    users: 0,
    events: 0,
    ticketTypes: 0,
    purchases: 0,
    questions: [],
    ok,
  },
})
