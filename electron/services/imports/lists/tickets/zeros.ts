import type { ImportEntry } from '#shared/imports/entries'
import type { HeldOrder } from './orders'

const bare = (text: string) => text.replace(/^0+(?=\d+$)/, '')

/** A spreadsheet drops the zeros in front. A row that is an earlier file's gets back those of its barcodes and its number. */
export function zerosOf(records: readonly HeldOrder[]): (entry: ImportEntry<'tickets'>) => ImportEntry<'tickets'> {
  /** By what is left of them. A text that the venue has as it is stands for itself. */
  const printed = new Map<string, string>()
  function list(scope: unknown[], text: string | undefined) {
    if (text && (bare(text) === text || !printed.has([...scope, bare(text)].join())))
      printed.set([...scope, bare(text)].join(), text)
  }
  for (const { agency, number, tickets } of records.flatMap(({ value }) => value.elsewhere ?? [])) {
    list([agency], number)
    for (const { eventId, code } of tickets) list([agency, eventId, number && bare(number)], code)
  }
  return entry => {
    const { agency, order, performance, tickets } = entry
    const whole = (scope: unknown[], text: string | undefined) =>
      printed.get([agency?.name, ...scope, text].join()) ?? text
    const number = order.number && whole([], order.number)
    return {
      ...entry,
      order: number === order.number ? order : { ...order, number, key: `#${number}` },
      tickets: tickets.map(ticket => ({
        ...ticket,
        code: ticket.code && whole([performance, number && bare(number)], ticket.code),
        partyCode: ticket.partyCode && whole([performance, number && bare(number)], ticket.partyCode),
      })),
    }
  }
}
