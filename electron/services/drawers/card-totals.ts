import { amountOf } from '#shared/drawers/figures'
import type { Posted } from '#shared/drawers/report'
import type { Shift } from '#shared/drawers/shift'
import type { Uses } from '../../terminal/uses'
import { readSince } from './records'

type Reading = Uses<'connection' | 'replica'>

/** What each till took by card on the shift's day. A correction counts where and when the payment was taken. */
export async function cardsByTill(
  { connection, replica }: Reading,
  { day, currency }: Shift,
  until?: string,
): Promise<Map<string, number>> {
  const posted = await readSince(connection, [...replica.state.terminals.keys()], day)
  const isEarly = ({ at }: Pick<Posted, 'at'>) => !until || !at || Date.parse(at) <= Date.parse(until)
  // A recovery has no posting if its shift was closed, and else has it at whichever till made it.
  const recovered = [...replica.state.lostSales.values()].flatMap(lost =>
    lost.currency === currency
      ? (lost.settled?.cards ?? []).map(own => ({ ...own, orderId: lost.orderId }))
      : [],
  )
  const paidEarly = new Set([...posted, ...recovered].filter(isEarly).map(({ orderId }) => orderId))
  const counted = posted.filter(own => (own.posting.corrects ? paidEarly.has(own.orderId) : isEarly(own)))
  const sums = new Map<string, number>()
  const add = (till: string, minor: number) => sums.set(till, (sums.get(till) ?? 0) + minor)
  for (const own of recovered) if (own.day === day && isEarly(own)) add(own.terminalId, own.amountMinor)
  for (const { terminalId, posting } of counted) {
    if (posting.origin) continue
    const taken = posting.corrects ?? { terminalId, day: posting.day }
    const cards = posting.money.filter(({ method }) => method === 'card')
    if (taken.day === day && posting.currency === currency && cards.length > 0)
      add(taken.terminalId, amountOf(cards))
  }
  return sums
}

/** The shift with what its last count should have found at each card machine, by the books as they are now. */
export async function withCardsExpected(reading: Reading, shift: Shift): Promise<Shift> {
  const count = shift.counts.at(-1)
  if (!count?.cardMachines?.length) return shift
  const cards = await cardsByTill(reading, shift, count.at)
  const cardsExpected = Object.fromEntries(
    count.cardMachines.map(({ terminalId }) => [terminalId, cards.get(terminalId) ?? 0]),
  )
  return { ...shift, counts: shift.counts.with(-1, { ...count, cardsExpected }) }
}
