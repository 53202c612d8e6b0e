import { lockOn } from '#shared/backups/locks'
import type { LostOrder, Review } from '#shared/backups/lost-order'
import type { Conflict, Lock } from '#shared/backups/recovery'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import { sum } from '#shared/orders/worth'
import { goodsName } from '../../../sale/rules/goods'
import { timeZoneNow } from '../../../stores/terminal'
import { performanceName } from '../../../ui/dates'
import { formatMoney, listOf, named } from '../../../ui/text'
import { adviceOn, moneyWords } from '../../../ui/text/given-up'
import { drawerPaperText, ordersText, toDecideText as text } from '../../../ui/text/later'
import { lostPlaces } from '../../../ui/text/lost-sales'

/** The display text for a lost order or a conflict. */
export interface RecoveryConflictEntry {
  name: string
  sum?: string | undefined
  happened: { what: string; at: string; who: string }[]
  customer?: string
  bought?: string
  money?: string[]
  /** Why the item cannot be recovered. Absent if it can be. */
  why?: string | undefined
  locked: string[]
  /** How the item can still be recovered. */
  remedy?: string | undefined
  /** What to do after writing the item off. Until then, it may still be recovered automatically, along with its payment. */
  afterDone: string
  /** The entry stands for all the conflicts of a shift. */
  isShift?: true
}

const joined = (parts: unknown[], by: string) => parts.filter(Boolean).join(by)
const lockWords = ({ kind, id }: Lock) => text.locks[kind](id)
const whoAt = (name: string | undefined, till = '') => (name ? ordersText.by(name, till) : till)
const totalOf = (money: LostOrder['money']) => sum(money.map(({ amountMinor }) => amountMinor))
const way = (minor: number) => (minor < 0 ? text.paidBack : text.taken)

export function orderEntry(order: LostOrder): RecoveryConflictEntry {
  const { obstacle, money, currency, askedMinor, keptPlaces } = order
  const inMoney = (minor: number) => formatMoney(Math.abs(minor), currency)
  const totalMinor = totalOf(money)
  const goods = order.goods.map(
    line => `${line.code ? text.giftCard(line.code) : goodsName(line)}, ${inMoney(line.priceMinor)}`,
  )
  const remedies: Partial<Record<string, string>> = text.remedy
  const oversold = obstacle?.oversold ?? []
  const toFree = sum(oversold.map(({ by }) => by))
  const isOnlyOversold = toFree > 0 && obstacle?.places.length === 0
  const cause = isOnlyOversold ? undefined : obstacle
  const afterDone = adviceOn(
    order,
    obstacle?.why === 'unknown'
      ? undefined
      : { money, askedMinor, actions: order.happened.map(({ action }) => action) },
  )
  return {
    name: text.order(order.number),
    sum: askedMinor
      ? text.asked(inMoney(askedMinor))
      : money.length > 0
        ? way(totalMinor)(inMoney(totalMinor))
        : obstacle?.why === 'unknown'
          ? undefined
          : text.noMoney,
    happened: order.happened.map(({ action, at, byName, terminalId }) => ({
      what: ordersText.what[action] ?? ordersText.otherStep,
      at,
      who: whoAt(byName, terminalId),
    })),
    customer: order.customer.join(' · '),
    bought: joined([lostPlaces(order, timeZoneNow()), ...goods], '; '),
    money: money.map(part => moneyWords(part, currency)),
    why:
      obstacle &&
      joined(
        [
          cause &&
            text.why[cause.why](
              cause.code ?? cause.terminalId ?? listOf([...new Set(cause.places)].map(named)),
            ),
          ...oversold.map(({ area, by }) => text.oversold.why(named(area), by)),
        ],
        ' ',
      ),
    locked: [
      ...(order.exists ? [text.locks.order('')] : []),
      ...(keptPlaces > 0 ? [(toFree > 0 ? text.oversold.places : text.places)(keptPlaces)] : []),
      ...order.codes.map(lockWords),
    ],
    remedy: isOnlyOversold
      ? text.oversold.remedy(toFree)
      : obstacle
        ? remedies[obstacle.why]
        : text.pressRecover,
    afterDone,
  }
}

/** What the entries need to know about people, tills and the current state of the drawers. */
export type ConflictContext = Pick<Review, 'names' | 'tills' | 'reasons'>

const reasonOf = ({ changeId, reason }: Conflict, { reasons }: ConflictContext) =>
  reasons?.[changeId] ?? reason

function reasonWords(conflict: Conflict, context: ConflictContext): string {
  const reason = reasonOf(conflict, context)
  if (!reason) return text.noReason
  const till = (id: string | undefined, otherwise: string) => (id ? (context.tills?.[id] ?? id) : otherwise)
  const [other, own] = [till(reason.terminalId, text.anotherTill), till(conflict.terminalId, text.itsTill)]
  return text.reasons[reason.why]({ other, own, number: reason.number ?? 0 })
}

/** One entry for all the conflicts of a shift, oldest first. */
export function shiftEntry(
  shift: ShiftMark,
  conflicts: Conflict[],
  context: ConflictContext,
): RecoveryConflictEntry {
  const entries = conflicts.map(conflict => ({ ...conflict, ...conflictEntry(conflict, context) }))
  const distinct = (texts: (string | undefined)[]) => [...new Set(texts.flatMap(text => text ?? []))]
  const [reason] = conflicts.flatMap(conflict => reasonOf(conflict, context) ?? [])
  const remedies: Partial<Record<string, (number: number) => string>> = text.shift.remedy
  // A count or a change of till needs no advice of its own.
  const printed = entries.filter(({ topic }) => topic !== 'shift')
  return {
    isShift: true,
    name: text.shift.name(shift.number, shift.drawer),
    happened: entries.flatMap(({ topic, name, sum, happened }) =>
      happened.map(step => ({ ...step, what: joined([topic !== 'shift' && name, step.what, sum], ' · ') })),
    ),
    why: joined(
      distinct(entries.map(({ why }) => why)).filter((why, n) => n === 0 || why !== text.reasons.earlier()),
      ' ',
    ),
    locked: distinct(entries.flatMap(({ locked }) => locked)),
    remedy: reason && remedies[reason.why]?.(reason.number ?? 0),
    afterDone: joined(
      distinct((printed.length > 0 ? printed : entries).map(({ afterDone }) => afterDone)),
      ' ',
    ),
  }
}

export function conflictEntry(conflict: Conflict, context: ConflictContext): RecoveryConflictEntry {
  const { names } = context
  const { topic, name = '', money, moved, action = '', actor = '', at, terminalId } = conflict
  const locks = conflict.locks.map(lockOn)
  // A person is identified by username, and an import by id.
  const which =
    topic === 'person'
      ? names[name]
      : topic !== 'import' && performanceName({ eventName: name, eventStart: conflict.start }, timeZoneNow())
  const amount = money && formatMoney(money.amountMinor, money.currency)
  const { why = locks.length > 0 ? 'changed' : 'closed' } = reasonOf(conflict, context) ?? {}
  const isStillOpen = topic === 'z-report' && !['closed', 'earlier'].includes(why)
  const advice = joined([text.topics[topic].next, isStillOpen && text.closeAgain], ' ')
  return {
    name: joined([text.topics[topic].name, which], ' '),
    sum:
      amount &&
      (topic === 'z-report'
        ? text.expected(amount)
        : topic === 'gift-card'
          ? text.balance(amount)
          : moved
            ? text.moved[moved.way](amount)
            : amount),
    happened: [
      {
        what: moved
          ? drawerPaperText.movements[moved.kind]
          : (text.did[action.split('-').at(-1) ?? ''] ?? ordersText.otherStep),
        at,
        who: whoAt(names[actor], terminalId),
      },
    ],
    why: reasonWords(conflict, context),
    locked: locks.map(lockWords),
    afterDone: advice,
  }
}
