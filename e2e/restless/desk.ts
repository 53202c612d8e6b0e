import type { Books } from './books'
import type { Glance } from './glance'

/** What matters to the rules of what a person sees at a till. */
export interface Desk {
  typed: string
  byKey: Readonly<Record<string, number>>
  tickets: number
  totalMinor: number
  /** Orders that this till made since the walk began, whether they were paid or are kept. */
  made: number
  /** The cash that this till took since then, less what it gave. */
  drawerMinor: number
  /** The field that a key opened, and what stands in it. */
  field: { label: string; value: string } | undefined
  card: 'none' | 'asked' | 'declined' | 'unanswered'
}

/** A sum as it stands on the screen, `€1,234.50`, in cents. */
export const minorOf = (sum: string): number => Number(sum.replace(/[^\d]/g, '') || 0)

export function deskOf(glance: Glance, books: Books, terminalId: string): Desk {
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
    card: /into the card terminal|card terminal asks/.test(text)
      ? 'asked'
      : /card was declined/.test(text)
        ? 'declined'
        : /Did the card terminal charge/.test(text)
          ? 'unanswered'
          : 'none',
  }
}
