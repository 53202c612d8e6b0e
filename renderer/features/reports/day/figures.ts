import type { LeftOpen } from '#shared/backups/left-open'
import type { CardDay } from '#shared/cards/card-terminal'
import type { DoneAlone } from '#shared/drawers/alone'
import { amountOf } from '#shared/drawers/figures'
import type { Movement } from '#shared/drawers/movement'
import { type Closing, differenceMinor } from '#shared/drawers/report'
import { type Shift, safe } from '#shared/drawers/shift'
import { sinceClosing, type TillTakings } from '#shared/drawers/since-closing'
import { sum } from '#shared/orders/worth'

/** Everything that the page knows of one business day. `taken` is in `currency`. */
export interface ReconciliationDay {
  day: string
  isOver: boolean
  currency: string
  /** Of the trays' shifts that began on this day, and of the safe if it was counted on it. */
  closings: readonly Closing[]
  /** The ends of day of the card terminals that the tills drive. */
  /** By id. */
  tillNames?: Record<string, string> | undefined
  cardDays?: readonly CardDay[] | undefined
  /** Each card payment and refund in `taken`, with its time. */
  cardPayments?: readonly { terminalId: string; at: string; amountMinor: number }[]
  /** The trays' shifts of this day and of earlier ones that nobody has closed. */
  unclosed: readonly Shift[]
  movements: readonly Movement[]
  taken: readonly TillTakings[]
  /** What cashiers did without a supervisor. */
  alone?: readonly DoneAlone[] | undefined
  /** What customers were still to get back at its end. */
  dueMinor?: number
  /** The numbers of this till's orders whose card payment has no answer yet. */
  openCards?: readonly string[]
  /** What a restore has left open that may concern this day. */
  leftOpen?: LeftOpen
  /** What the books say is in the safe, and the difference that a count of it found on this day. */
  safe: { atEndMinor: number; nowMinor: number; differenceMinor: number }
}

/** A row of 0 counts too: as much was paid out as was taken. */
export const withoutShift = ({ taken }: ReconciliationDay): TillTakings[] => taken.filter(({ shift }) => shift === undefined)

/** Cash whose shift is neither open nor closed: a restore has lost it. */
export function strayCashOf({ taken, closings, unclosed, currency }: ReconciliationDay): LeftOpen['strayCash'] {
  const known = new Set([...unclosed, ...closings.map(({ shift }) => shift)].map(({ number }) => number))
  const cash = taken.filter(({ method }) => method === 'cash')
  return [...new Set(cash.flatMap(({ shift }) => shift ?? []))]
    .filter(shift => !known.has(shift))
    .map(shift => ({ shift, currency, amountMinor: amountOf(cash.filter(entry => entry.shift === shift)) }))
    .filter(({ amountMinor }) => amountMinor !== 0)
}

/** The difference that a count of the safe found on this day, less the day's corrections of it. */
export function safeDifferenceOf({ safe: { differenceMinor }, movements }: ReconciliationDay) {
  const corrections = differenceMinor === 0 ? [] : movements.filter(movement => movement.corrects?.drawer === safe)
  const correctedMinor = sum(corrections.map(correction => endsOf(correction).safeMinor ?? 0))
  return { correctedMinor, leftMinor: differenceMinor + correctedMinor }
}

/** The currencies in which a count found more or less than was expected, less what has been corrected since. */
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

/** A till's card payments of the day. `machineMinor` is its machine's total at the last count, plus those of its ends of day. */
export interface Cards {
  terminalId: string
  till: string
  amountMinor: number
  machineMinor?: number
  /** The part of `amountMinor` that came after the count, and so is not in `machineMinor`. */
  laterMinor?: number
  /** The machine had this much more, which a second till took with it. */
  elsewhereMinor?: number | undefined
}

/** How much more a machine had than the orders up to its count. */
export const machineDifferenceOf = ({ amountMinor, machineMinor, laterMinor = 0 }: Cards) =>
  machineMinor === undefined ? undefined : machineMinor - (amountMinor - laterMinor)

export function cardsByTill({
  taken,
  closings,
  cardDays = [],
  cardPayments = [],
  tillNames,
  currency,
}: ReconciliationDay): Cards[] {
  const tills = new Map<string, Cards>()
  const cardsAt = (terminalId: string): Cards =>
    tills.get(terminalId) ?? { terminalId, till: tillNames?.[terminalId] ?? terminalId, amountMinor: 0 }
  for (const { terminalId, till } of taken.filter(({ method }) => method === 'card')) {
    const own = taken.filter(row => row.method === 'card' && row.terminalId === terminalId)
    tills.set(terminalId, { terminalId, till, amountMinor: amountOf(own) })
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
      // The machine may have had at the count what the till was told only afterwards.
      const laterMinor = machineMinor === known.amountMinor ? 0 : amountOf(later)
      tills.set(terminalId, { ...known, machineMinor, laterMinor, elsewhereMinor })
    }
  for (const { terminalId, totalMinor } of cardDays) {
    const known = cardsAt(terminalId)
    if (totalMinor !== undefined)
      tills.set(terminalId, { ...known, machineMinor: (known.machineMinor ?? 0) + totalMinor, laterMinor: 0 })
  }
  return [...tills.values()]
}

/** What each tray's last shift of the day left in it, by the tray's number. A tray that is in use again has no float. */
export function floatsLeft({ closings, unclosed, currency }: ReconciliationDay): [drawer: number, minor: number][] {
  const trays = inOrderOfClosing(closings).filter(
    ({ shift }) => shift.drawer !== safe && unclosed.every(({ drawer }) => drawer !== shift.drawer),
  )
  const last = new Map(trays.map(({ shift, rest }) => [shift.drawer, rest[currency] ?? 0]))
  return [...last].sort(([one], [other]) => one - other)
}

const inOrderOfClosing = (closings: readonly Closing[]) => closings.toSorted((one, other) => one.z - other.z)

/** The money that the day brought, what gift cards paid beside it, and the cash differences of its closed trays and of the safe. */
export function totalsOf(day: ReconciliationDay) {
  const { taken, closings, currency } = day
  const by = (method: string) => amountOf(taken.filter(entry => entry.method === method))
  const differences = closings
    .filter(({ shift }) => shift.drawer !== safe)
    .flatMap(closing => differencesOf(closing, day))
  const offMinor = sum(differences.map(difference => (difference.currency === currency ? difference.minor : 0)))
  return {
    allMinor: amountOf(taken) - by('gift') - by('agency'),
    agencyMinor: by('agency'),
    giftMinor: by('gift'),
    cashMinor: by('cash'),
    cardMinor: by('card'),
    differenceMinor: offMinor + safeDifferenceOf(day).leftMinor,
  }
}

/** What a movement adds to its tray and to the safe; undefined where it does not touch one. */
export function endsOf({ kind, from, to, amountMinor }: Movement): {
  trayMinor: number | undefined
  safeMinor: number | undefined
} {
  const at = (isSafe: boolean) => {
    const touches = (end: Movement['from']) => end !== undefined && (end.drawer === safe) === isSafe
    return touches(to) ? amountMinor : touches(from) ? -amountMinor : undefined
  }
  const safeMinor = at(true)
  // A float and takings lie in a tray that is between shifts.
  const isBetween = kind === 'float' || kind === 'takings'
  return { safeMinor, trayMinor: isBetween ? -(safeMinor ?? 0) : at(false) }
}
