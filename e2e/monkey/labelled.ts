import type { MonkeyTransition } from './moment'
import type { MonkeyInput } from './press'
import { eventSearch, palette } from './promised'

const keyOf = ({ does }: MonkeyInput) => ('key' in does ? does.key : undefined)
const isWord = ({ does }: MonkeyInput) => 'type' in does && /^\p{L}/u.test(does.type)

/** Rule: money, places and trays change only when the cashier presses a key whose label announces the change. */
export function needsItsKey(judged: MonkeyTransition): string | undefined {
  return byWord(judged) ?? byDeadKey(judged) ?? partsLost(judged) ?? digitsLeft(judged)
}

/** A word typed outside a field starts a search. Neither the word nor the following Enter may record a transaction. */
function byWord({ before, now, presses }: MonkeyTransition): string | undefined {
  const { focus } = before.glance
  const begunInSearch =
    [palette, eventSearch].includes(focus) || (focus === '' && presses[0] && isWord(presses[0]))
  const isSearch = presses.every(
    (press, n) => isWord(press) || (keyOf(press) === 'Enter' && n === presses.length - 1),
  )
  if (!begunInSearch || !isSearch || presses.length === 0) return undefined
  const [step] = now.books.steps.slice(before.books.steps.length)
  if (step) return `a word was typed outside a field, and the till booked: ${step.action}`
  const more = now.books.held.tickets - before.books.held.tickets
  return more === 0
    ? undefined
    : `a word was typed outside a field, and ${Math.abs(more)} places changed hands`
}

/** A key shown as a payment method must take effect, so that the next Enter does not take cash instead. */
function byDeadKey({ before, now, presses }: MonkeyTransition): string | undefined {
  const keys = presses.map(keyOf).join(' ')
  const label = before.glance.labels.F9
  if (!label || before.glance.parts > 0) return undefined
  const tookCash = keys === 'F9 Enter' && now.books.cashMinor > before.books.cashMinor
  const didNothing = keys === 'F9' && now.glance.text === before.glance.text && now.glance.alerts.length === 0
  return tookCash || didNothing ? `F9 says “${label}”, and asked for no card` : undefined
}

/** Only Esc, a click or the end of the sale clears the parts of a split payment. */
function partsLost({ before, now, presses }: MonkeyTransition): string | undefined {
  const mayRemove = presses.some(
    press => !('type' in press.does) && !['Alt+v', 'Enter'].includes(keyOf(press) ?? ''),
  )
  const isSameSale = now.desk.made === before.desk.made && now.desk.tickets > 0
  // The prompt for supervisor approval covers the parts of the payment.
  const isCovered = now.glance.fields.some(({ label }) => label === 'PIN')
  return isSameSale && !mayRemove && !isCovered && now.glance.parts < before.glance.parts
    ? 'a part of the payment is gone, and no key took it back'
    : undefined
}

/** Typed digits are cleared when the sale ends. */
function digitsLeft({ before, now, presses }: MonkeyTransition): string | undefined {
  const last = presses.at(-1)
  const isSold = now.desk.made > before.desk.made && now.desk.tickets === 0 && last && keyOf(last) === 'Enter'
  const isOneEnter = before.desk.tickets > 0 && presses.filter(press => keyOf(press) === 'Enter').length === 1
  return isSold && isOneEnter && now.desk.typed !== ''
    ? `the digits ${now.desk.typed} outlived their sale`
    : undefined
}
