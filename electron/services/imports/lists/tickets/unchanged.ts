import type { ImportEntry } from '#shared/imports/entries'
import type { ImportOutcome } from '#shared/imports/fates'
import { isStillThere, type TicketMatch } from './matching'

/** Each list has one item per ticket in a row. */
interface TicketComparison {
  matches: readonly (TicketMatch | undefined)[]
  /** Whether the file and the venue disagree on the place, price or barcode. */
  isOther: readonly boolean[]
  /** Like `isOther`, but also true if the paid status differs. */
  differs: readonly boolean[]
  /** The row has changed its order's buyer, note or date. */
  isAmended: boolean
}

/** The outcome for a valid row that changes no ticket, because the venue already has its tickets or has since changed the order. */
export function fateWithoutChange(
  { order, state }: ImportEntry<'tickets'>,
  { matches, isOther, differs, isAmended }: TicketComparison,
): ImportOutcome | undefined {
  const { order: first } = matches[0] ?? {}
  const isThere = matches.every(match => match && isStillThere(match))
  if (!differs.includes(true)) {
    const changedHere = first?.isOpen === false ? first.held?.value : undefined
    const hasMoreDeposit =
      first?.number !== order.number && (order.paidMinor ?? 0) > (first?.depositMinor ?? 0)
    if (changedHere && hasMoreDeposit) return 'unpaid-here'
    if (isAmended) return 'changed'
    if (!isThere) return 'kept'
    const isCollected = changedHere?.status === 'sold' || matches.some(match => match?.old.isSplitOff)
    return state !== 'paid' && isCollected ? 'paid-here' : 'same'
  }
  if (isThere && !isOther.includes(true) && matches.some(match => !match?.order.isOpen)) return 'unpaid-here'
  return matches.some((match, n) => differs[n] && match?.order.isOpen === false) ? 'kept' : undefined
}
