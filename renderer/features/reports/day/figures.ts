import type { LeftOpen } from '#shared/backups/left-open'
import type { CardDay } from '#shared/cards/card-terminal'
import type { DoneAlone } from '#shared/drawers/alone'
import { amountOf } from '#shared/drawers/figures'
import type { Movement } from '#shared/drawers/movement'
import { type Closing, differenceMinor } from '#shared/drawers/report'
import { type Shift, safe } from '#shared/drawers/shift'
import type { MisdatedShift } from '#shared/drawers/shift-mark'
import { sinceClosing, type TillTakings } from '#shared/drawers/since-closing'
import { thirdPartyMinor } from '#shared/orders/payment-methods'
import { sum } from '#shared/orders/worth'

/** All the page's data for one business day. `taken` is in `currency`. */
export interface ReconciliationDay {
  day: string
  isOver: boolean
  currency: string
  /** The closings of the tray shifts that began on this day, plus the safe's closing if it was counted on this day. */
  closings: readonly Closing[]
  misdated?: readonly MisdatedShift[] | undefined
  recoveredShifts?: readonly number[] | undefined
  /** Keyed by id. */
  tillNames?: Record<string, string> | undefined
  /** The end-of-day settlements of the integrated card terminals. */
  cardDays?: readonly CardDay[] | undefined
  /** Each card terminal payment and refund in `taken`, with its time. */
  cardPayments?: readonly { terminalId: string; at: string; amountMinor: number }[]
  /** The card money in `taken` that Stripe moved, and that no card machine has seen. */
  stripe?: readonly { terminalId: string; amountMinor: number }[]
  /** Tray shifts from this day or earlier that are still open. */
  unclosed: readonly Shift[]
  movements: readonly Movement[]
  taken: readonly TillTakings[]
  /** Actions that cashiers performed without a supervisor. */
  alone?: readonly DoneAlone[] | undefined
  /** Refunds still due to customers at the end of the day. */
  dueMinor?: number
  /** The numbers of this till's orders whose card payment is still pending. */
  openCards?: readonly string[]
  /** Unresolved issues from a restore that may affect this day. */
  leftOpen?: LeftOpen
  /** The safe's expected balance, and any difference found by a count on this day. */
  safe: { atEndMinor: number; nowMinor: number; differenceMinor: number }
}

/** Includes rows that add up to 0 because the payouts equalled the takings. */
export const withoutShift = ({ taken }: ReconciliationDay): TillTakings[] =>
  taken.filter(({ shift }) => shift === undefined)

/** Cash belonging to a shift that is neither open nor closed, because the shift was lost in a restore. */
export function strayCashOf({
  taken,
  closings,
  unclosed,
  currency,
}: ReconciliationDay): LeftOpen['strayCash'] {
  const known = new Set([...unclosed, ...closings.map(({ shift }) => shift)].map(({ number }) => number))
  const cash = taken.filter(({ method }) => method === 'cash')
  return [...new Set(cash.flatMap(({ shift }) => shift ?? []))]
    .filter(shift => !known.has(shift))
    .map(shift => ({ shift, currency, amountMinor: amountOf(cash.filter(entry => entry.shift === shift)) }))
    .filter(({ amountMinor }) => amountMinor !== 0)
}

/** The difference found when the safe was counted on this day, minus the day's corrections to the safe. */
export function safeDifferenceOf({ safe: { differenceMinor }, movements }: ReconciliationDay) {
  const corrections =
    differenceMinor === 0 ? [] : movements.filter(movement => movement.corrects?.drawer === safe)
  const correctedMinor = sum(corrections.map(correction => endsOf(correction).safeMinor ?? 0))
  return { correctedMinor, leftMinor: differenceMinor + correctedMinor }
}

/** The difference between counted and expected cash, after later corrections, for each currency that has a difference. */
export const differencesOf = (closing: Closing, day: ReconciliationDay) =>
  closing.report.sections
    .map(section => ({
      currency: section.currency,
      minor:
        section.currency === day.currency
          ? sinceClosing(closing, day).leftMinor
          : differenceMinor(closing.shift, section),
    }))
    .filter(({ minor }) => minor !== 0)

/**
 * A till's card payments for the day. `machineMinor` is the card machine's total at the last count, plus end-of-day
 * settlements.
 */
export interface Cards {
  terminalId: string
  till: string
  amountMinor: number
  machineMinor?: number
  /** The part of `amountMinor` that came after the count, and so is not in `machineMinor`. */
  laterMinor?: number
  /** The additional amount that a second till took on the same card machine. */
  elsewhereMinor?: number | undefined
}

/** The amount by which a card machine's total exceeded the card payments recorded up to the time of the count. */
export const machineDifferenceOf = ({ amountMinor, machineMinor, laterMinor = 0 }: Cards) =>
  machineMinor === undefined ? undefined : machineMinor - (amountMinor - laterMinor)

export function cardsByTill({
  taken,
  closings,
  cardDays = [],
  cardPayments = [],
  stripe = [],
  tillNames,
  currency,
}: ReconciliationDay): Cards[] {
  const tills = new Map<string, Cards>()
  const cardsAt = (terminalId: string): Cards =>
    tills.get(terminalId) ?? { terminalId, till: tillNames?.[terminalId] ?? terminalId, amountMinor: 0 }
  for (const { terminalId, till } of taken.filter(({ method }) => method === 'card')) {
    const own = taken.filter(row => row.method === 'card' && row.terminalId === terminalId)
    const stripeMinor = amountOf(stripe.filter(row => row.terminalId === terminalId))
    const amountMinor = amountOf(own) - stripeMinor
    if (amountMinor !== 0 || stripeMinor === 0) tills.set(terminalId, { terminalId, till, amountMinor })
  }
  const counts = closings
    .flatMap(({ shift }) => (shift.currency === currency ? shift.counts.slice(-1) : []))
    .sort((one, other) => Date.parse(one.at) - Date.parse(other.at))
  for (const { at, cardMachines = [], cardsElsewhere } of counts)
    for (const { terminalId, amountMinor } of cardMachines) {
      const elsewhereMinor = cardsElsewhere?.[terminalId]?.amountMinor
      const machineMinor = amountMinor - (elsewhereMinor ?? 0)
      const known = cardsAt(terminalId)
      const later = cardPayments.filter(
        cardPayment => cardPayment.terminalId === terminalId && Date.parse(cardPayment.at) > Date.parse(at),
      )
      // The machine's total at the count may include payments that the till only recorded afterwards.
      const laterMinor = machineMinor === known.amountMinor ? 0 : amountOf(later)
      tills.set(terminalId, { ...known, machineMinor, laterMinor, elsewhereMinor })
    }
  for (const { terminalId, totalMinor } of cardDays) {
    const known = cardsAt(terminalId)
    if (totalMinor !== undefined)
      tills.set(terminalId, { ...known, machineMinor: (known.machineMinor ?? 0) + totalMinor, laterMinor: 0 })
  }
  if (stripe.length > 0) tills.set('', { terminalId: '', till: 'Stripe', amountMinor: amountOf(stripe) })
  return [...tills.values()]
}

/** The cash left in each tray after its last shift of the day, keyed by tray number. Excludes trays that are in use again. */
export function floatsLeft({
  closings,
  unclosed,
  currency,
}: ReconciliationDay): [drawer: number, minor: number][] {
  const trays = inOrderOfClosing(closings).filter(
    ({ shift }) => shift.drawer !== safe && unclosed.every(({ drawer }) => drawer !== shift.drawer),
  )
  const last = new Map(trays.map(({ shift, rest }) => [shift.drawer, rest[currency] ?? 0]))
  return [...last].sort(([one], [other]) => one - other)
}

const inOrderOfClosing = (closings: readonly Closing[]) => closings.toSorted((one, other) => one.z - other.z)

/** The day's totals: money received, gift card payments, and the cash differences in the closed trays and the safe. */
export function totalsOf(day: ReconciliationDay) {
  const { taken, closings, currency } = day
  const by = (method: string) => amountOf(taken.filter(entry => entry.method === method))
  const differences = closings
    .filter(({ shift }) => shift.drawer !== safe)
    .flatMap(closing => differencesOf(closing, day))
  const offMinor = sum(
    differences.map(difference => (difference.currency === currency ? difference.minor : 0)),
  )
  return {
    allMinor: amountOf(taken) - by('gift') - thirdPartyMinor(taken),
    agencyMinor: thirdPartyMinor(taken),
    giftMinor: by('gift'),
    cashMinor: by('cash'),
    cardMinor: by('card'),
    differenceMinor: offMinor + safeDifferenceOf(day).leftMinor,
  }
}

/** A movement's effect on its tray and on the safe. An amount is undefined if the tray or safe is not affected. */
export function endsOf({ kind, from, to, amountMinor }: Movement): {
  trayMinor: number | undefined
  safeMinor: number | undefined
} {
  const at = (isSafe: boolean) => {
    const touches = (end: Movement['from']) => end !== undefined && (end.drawer === safe) === isSafe
    return touches(to) ? amountMinor : touches(from) ? -amountMinor : undefined
  }
  const safeMinor = at(true)
  // Floats and takings are moved while the tray is between shifts.
  const isBetween = kind === 'float' || kind === 'takings'
  return { safeMinor, trayMinor: isBetween ? -(safeMinor ?? 0) : at(false) }
}
