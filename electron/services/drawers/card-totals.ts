import { amountOf } from '#shared/drawers/figures'
import type { Count, Shift } from '#shared/drawers/shift'
import type { Uses } from '../../terminal/uses'
import { readSince } from './records'

type CardTotalDependencies = Uses<'connection' | 'replica'>

type CardTotals = Record<'dayMinor' | 'shiftMinor', number>
const noCards: CardTotals = { dayMinor: 0, shiftMinor: 0 }

/**
 * What each till's card machine took on the shift's day and in the shift itself, which leaves out Stripe's payments. A
 * correction is attributed to the till and time of the original payment.
 */
export async function cardsByTill(
  { connection, replica }: CardTotalDependencies,
  { day, currency, number }: Shift,
  until?: string,
): Promise<Map<string, CardTotals>> {
  const posted = await readSince(connection, [...replica.state.terminals.keys()], day)
  const isEarly = ({ at }: { at?: string | undefined }) =>
    !until || !at || Date.parse(at) <= Date.parse(until)
  // A recovered sale has no posting if its shift was closed. Otherwise, it is posted at the till that recovered it.
  const recovered = [...replica.state.lostSales.values()].flatMap(lost =>
    lost.currency === currency
      ? (lost.settled?.cards ?? []).map(card => ({ ...card, orderId: lost.orderId }))
      : [],
  )
  const paidEarly = new Set([...posted, ...recovered].filter(isEarly).map(({ orderId }) => orderId))
  const counted = posted.filter(entry =>
    entry.posting.corrects ? paidEarly.has(entry.orderId) && isEarly(entry.posting.corrects) : isEarly(entry),
  )
  const sums = new Map<string, CardTotals>()
  function add(till: string, part: keyof CardTotals, minor: number) {
    const own = sums.get(till) ?? noCards
    sums.set(till, { ...own, [part]: own[part] + minor })
  }
  for (const own of recovered)
    if (own.day === day && isEarly(own)) add(own.terminalId, 'dayMinor', own.amountMinor)
  for (const { terminalId, posting } of counted) {
    const taken = posting.corrects ?? { terminalId, day: posting.day }
    const cardsMinor =
      amountOf(posting.money.filter(({ method }) => method === 'card')) - (posting.stripeMinor ?? 0)
    if (taken.day !== day || posting.currency !== currency || cardsMinor === 0) continue
    const till = posting.origin?.receipts[0]?.terminalId ?? taken.terminalId
    if (!posting.origin) add(till, 'dayMinor', cardsMinor)
    if (posting.shift?.number === number) add(till, 'shiftMinor', cardsMinor)
  }
  return sums
}

/** Adds each card machine's expected total at the shift's last count, calculated from the current records. */
export async function withCardsExpected(reading: CardTotalDependencies, shift: Shift): Promise<Shift> {
  const count = shift.counts.at(-1)
  if (!count?.cardMachines?.length) return shift
  const cards = await cardsByTill(reading, shift, count.at)
  const compared: Record<'cardsExpected' | 'cardsOfShift', Record<string, number>> = {
    cardsExpected: {},
    cardsOfShift: {},
  }
  let cardsElsewhere: Count['cardsElsewhere']
  const isOff = (till: string) => !reading.replica.state.presences.has(till)
  for (const { terminalId, amountMinor } of count.cardMachines) {
    const own = cards.get(terminalId) ?? noCards
    // If a failed till's card machine is moved to another till, its total exactly matches both tills' card payments
    // combined.
    const [till, other = noCards] =
      [...cards].find(
        ([till, { dayMinor }]) =>
          till !== terminalId &&
          dayMinor !== 0 &&
          dayMinor === amountMinor - own.dayMinor &&
          (isOff(till) || isOff(terminalId) || count.cardsElsewhere?.[terminalId]?.till === till),
      ) ?? []
    if (till) cardsElsewhere = { ...cardsElsewhere, [terminalId]: { till, amountMinor: other.dayMinor } }
    compared.cardsExpected[terminalId] = own.dayMinor + other.dayMinor
    compared.cardsOfShift[terminalId] = own.shiftMinor + other.shiftMinor
  }
  return { ...shift, counts: shift.counts.with(-1, { ...count, ...compared, cardsElsewhere }) }
}
