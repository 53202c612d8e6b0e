import { type CounterState, minorOf } from './desk'
import type { Glance } from './glance'
import type { MonkeyInput } from './press'

export const eventSearch = 'Search events'

/** Keys that open a form, each with the field that gets the focus. */
const opens: Record<string, string> = {
  '/': eventSearch,
  'Control+Enter': 'Name for collection',
  F10: 'Payment amount',
  'Alt+g': 'Gift card code',
  'Alt+v': 'Voucher or discount code',
  'Alt+i': 'Name or company',
  'Control+ArrowDown': 'Customer name',
}

/** Choosing another payment method discards the typed cash amount. */
const otherWays = new Set(['Control+Enter', 'F9', 'F10', 'Alt+g', 'Alt+i'])

/** The field of the command palette, which opens from anywhere. */
export const palette = 'Search events, orders, customers and actions'

/** The till refuses to add more tickets than this. */
const mostAtOnce = 100

/** The most characters that the PIN field accepts. */
const longestPin = 8

const none = { byKey: {}, tickets: 0, totalMinor: 0 }

/** The price shown on a price key; undefined if the key cannot sell anything. */
function priceOf(promises: Glance['promises'], key: string): number | undefined {
  const words = promises[key]
  if (!words) return undefined
  if (words.endsWith('free')) return 0
  const sum = /[\d,]+(\.\d\d)?$/.exec(words)?.[0] ?? ''
  return minorOf(sum) * (sum.includes('.') ? 1 : 100)
}

/**
 * Uses the on-screen labels to predict the state after a press. Returns undefined if the labels imply nothing. `seen` is
 * the last snapshot of the screen, which a fast cashier relies on.
 */
export function promised(desk: CounterState, { does }: MonkeyInput, seen: Glance): CounterState | undefined {
  // The split payment form captures digits and payment keys, wherever the focus is.
  if (seen.parts > 0 || (!desk.field && seen.fields.some(({ label }) => label === opens.F10)))
    return undefined
  if ('type' in does) return typedInto(desk, does.type)
  if ('click' in does && /^F[1-8]$/.test(does.click) && seen.isSelling && desk.card === 'none' && !desk.field)
    return priceKey(desk, does.click, priceOf(seen.promises, does.click))
  if (!('key' in does)) return undefined
  const { key } = does
  if (key === 'Control+k') return { ...desk, field: { label: palette, value: '' } }
  if (!seen.isSelling) return undefined
  // These two keys then apply to the seat.
  if (seen.isAtSeat && ['Enter', 'Escape'].includes(key)) return undefined
  if (desk.card !== 'none') return atCard(desk, key)
  if (desk.field) return inField(desk, key)
  if (/^F[1-8]$/.test(key)) return priceKey(desk, key, priceOf(seen.promises, key))
  if (/^[\d.]$/.test(key)) return { ...desk, typed: typedNext(desk.typed, key) }
  if (key === 'Backspace') return { ...desk, typed: desk.typed.slice(0, -1) }
  if (key === 'Escape' && desk.typed !== '') return { ...desk, typed: '' }
  // Enter accepts the action offered by a message, and also confirms an undo.
  if (key === 'Enter')
    return seen.alerts.some(alert => / Enter\b(?! (a|an|the) )/.test(alert)) || /Undo T\S+\?/.test(seen.text)
      ? undefined
      : soldForCash(desk)
  const label = opens[key]
  const typed = otherWays.has(key) ? '' : desk.typed
  if (label && (desk.tickets > 0 || key === '/')) return { ...desk, typed, field: { label, value: '' } }
  if (key === 'F9' && desk.totalMinor > 0 && !desk.byKey.F8)
    return { ...desk, typed, byKey: {}, card: 'asked', made: desk.made + 1 }
  return undefined
}

function typedInto(desk: CounterState, text: string): CounterState | undefined {
  const { field } = desk
  const most = field?.label === 'PIN' ? longestPin : undefined
  // Outside a field, typing a word starts a search and changes nothing else.
  if (!field || field.label === opens.F10)
    return /^\p{L}/u.test(text) ? { ...desk, field: { label: palette, value: text } } : undefined
  return { ...desk, field: { ...field, value: (field.value + text).slice(0, most) } }
}

/** The second press of a key repeats the first answer. It must never answer the next prompt. */
function atCard(desk: CounterState, key: string): CounterState | undefined {
  const { card } = desk
  // An Enter that submits a search does not answer the card prompt.
  if (key === 'Enter' && desk.field) return undefined
  if (card === 'asked' && key === 'Enter') return { ...desk, ...none, card: 'none' }
  if (card === 'asked' && key === 'Alt+n') return { ...desk, card: 'declined' }
  if (key === 'Alt+u' && card !== 'declined') return { ...desk, card: 'unanswered' }
  return undefined
}

function inField(desk: CounterState, key: string): CounterState | undefined {
  const { field, made } = desk
  if (key.length === 1) return typedInto(desk, key)
  if (desk.byKey.F8) return undefined
  if (key !== 'Enter' || field?.label !== 'Name for collection' || field.value.trim() === '') return undefined
  return { ...desk, ...none, field: undefined, made: made + 1 }
}

function priceKey(desk: CounterState, key: string, priceMinor: number | undefined): CounterState | undefined {
  if (priceMinor === undefined) return undefined
  const isCount = /^\d{1,3}$/.test(desk.typed)
  const count = isCount ? Number(desk.typed) : 1
  // The till asks whether the digits are a number of tickets or the customer's cash.
  if (desk.typed !== '' && (Number(desk.typed) > mostAtOnce || desk.tickets > 0)) return undefined
  return {
    ...desk,
    typed: isCount ? '' : desk.typed,
    byKey: count > 0 ? withMore(desk.byKey, key, count) : desk.byKey,
    tickets: desk.tickets + count,
    totalMinor: desk.totalMinor + count * priceMinor,
  }
}

const withMore = (byKey: CounterState['byKey'], key: string, count: number) =>
  Object.fromEntries(Object.entries({ ...byKey, [key]: (byKey[key] ?? 0) + count }).sort())

/** The till ignores a character that would make the amount invalid. */
const typedNext = (typed: string, key: string) =>
  /^\d{1,9}(\.\d{0,2})?$/.test(typed + key) ? typed + key : typed

function soldForCash(desk: CounterState): CounterState | undefined {
  // Complimentary tickets need a supervisor's approval first.
  if (desk.byKey.F8) return undefined
  const { typed, totalMinor, tickets, made } = desk
  const given = typed === '' ? totalMinor : Math.round(Number(typed) * 100)
  if (tickets === 0 || given < totalMinor || given - totalMinor >= 500_00) return desk
  return { ...desk, ...none, typed: '', made: made + 1, drawerMinor: desk.drawerMinor + totalMinor }
}
