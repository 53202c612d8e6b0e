import type { MonkeyRecords } from './books'
import type { Glance } from './glance'

/** The part of a till's state that the rules check. */
export interface CounterState {
  typed: string
  byKey: Readonly<Record<string, number>>
  tickets: number
  totalMinor: number
  /** How many paid or reserved orders this till has created since the walk began. */
  made: number
  /** The net cash that this till has taken since the walk began. */
  drawerMinor: number
  /** The field opened by a shortcut, and its text. */
  field: { label: string; value: string } | undefined
  card: 'none' | 'asked' | 'declined' | 'unanswered'
}

/** Parses a displayed amount, such as `€1,234.50`, into cents. */
export const minorOf = (sum: string): number => Number(sum.replace(/[^\d]/g, '') || 0)

export function deskOf(glance: Glance, books: MonkeyRecords, terminalId: string): CounterState {
  const { text, fields, focus } = glance
  const field = fields.find(({ label }) => label === focus && label !== '')
  return {
    typed: glance.typed,
    byKey: glance.byKey,
    tickets: glance.tickets,
    totalMinor: minorOf(glance.total),
    made: books.orders.filter(order => order.terminalId === terminalId).length,
    drawerMinor: books.cashMinor,
    field,
    card: /into the card terminal|Waiting for a card payment/.test(text)
      ? 'asked'
      : /card was not charged:/.test(text)
        ? 'declined'
        : /Did the card terminal charge/.test(text)
          ? 'unanswered'
          : 'none',
  }
}
