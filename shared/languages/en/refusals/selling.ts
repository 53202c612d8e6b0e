import { saleKeptFor } from '../../../backups/kept-place'
import type { BasketEnd, PlacesLeft, TakenPlace } from '../../../contract/refusals'
import type { sellingRefusals } from '../../../selling/refusals'
import type { Sentences } from '../../sentence'
import { count, formatMoney, isOne } from '../format'

const reasonNotOnSale = {
  cancelled: 'is cancelled',
  closed: 'is closed for sales',
  'not-yet': 'is not on sale yet',
  ended: 'is no longer on sale',
}

const basketEndText: Record<BasketEnd, string> = {
  'put-aside': 'put this basket aside',
  recalled: 'recalled this basket',
  'handed-over': 'handed over this basket: it is now',
  'taken-over': 'took over this basket',
  moved: 'renewed this basket',
  freed: 'released this basket’s places',
}

const howToGoOn: Record<BasketEnd, string> = {
  'put-aside': 'Recall it to continue.',
  recalled: 'It can be sold there.',
  'handed-over': 'It can be sold there.',
  'taken-over': 'Ask there, or start another sale.',
  moved: 'Continue with the basket that replaced it.',
  freed: 'Hold the places again if they are still free.',
}

export const sellingSentences: Sentences<typeof sellingRefusals> = {
  SEAT_TAKEN: ({ taken }) => ({
    what: takenText(taken),
    next: 'No places were held for you. Choose other places.',
  }),
  SOLD_OUT: ({ areaName, left, where = [], wheelchairPlaces, inBaskets }) => ({
    what: `${areaName} ${remainderText(left, wheelchairPlaces)}.${where.length > 1 ? ` ${leftText(where)}` : ''}`,
    next: inBaskets
      ? `Baskets at other tills hold ${count(inBaskets)} more, which may come free.`
      : left === 0
        ? 'Offer another ticket or another event.'
        : 'Choose fewer.',
  }),
  NOT_ON_SALE: ({ name, reason }) => ({
    what: `${name} ${reasonNotOnSale[reason]}.`,
    next: 'Nothing was sold. Offer another ticket or another event.',
  }),
  PRICE_CHANGED: ({ expectedMinor, actualMinor, currency }) => ({
    what: `The price has changed: it is now ${formatMoney(actualMinor, currency)}, not ${formatMoney(expectedMinor, currency)}.`,
    next: 'Nothing was sold. Tell the customer, then sell again.',
  }),
  PRICE_NOT_MET: ({ name, rule, needs, has }) => ({
    what:
      rule === 'party'
        ? `${name} is one price for ${needs} people, and the basket has ${has}.`
        : `${name} ${rule === 'season' ? 'is one price for' : 'begins at'} ${needs} tickets, and the basket has ${has}.`,
    next: 'Nothing was sold. Add tickets, or choose another price.',
  }),
  ARTICLE_CHANGED: ({ name }) => ({
    what: name ? `The price of “${name}” has changed.` : 'An article in the basket is no longer sold.',
    next: 'Nothing was sold. Take it out of the basket, then choose from today’s list.',
  }),
  HOLD_EXPIRED: ({ why, stillFree, gone }) => ({
    what:
      why === 'gone'
        ? 'This basket is no longer at this till: it was released, or somebody else took it over.'
        : 'The time to pay ran out, and the places went back on sale.',
    next:
      gone.length === 0
        ? 'All of them are still free: hold them again.'
        : stillFree.length === 0
          ? `${takenText(gone)} Choose other places.`
          : `${count(stillFree.length)} of them can be held again. ${takenText(gone)}`,
  }),
  BASKET_CHANGED: () => ({
    what: 'This basket was changed in another window at the same time.',
    next: 'Check what it holds now, then try again.',
  }),
  BASKET_TAKEN: ({ how, byName, terminalId }) => ({
    what: `${byName} ${basketEndText[how]} at ${terminalId}.`,
    next: howToGoOn[how],
  }),
  HELD_LONG_ENOUGH: ({ limit }) => ({
    what: `This basket’s time has already been extended ${isOne(limit) ? 'once' : `${count(limit)} times`}, which is the limit.`,
    next: 'Sell it now, or release its places.',
  }),
  PAYMENT_WRONG: ({ dueMinor, paidMinor, currency }) => ({
    what: `${formatMoney(dueMinor, currency)} is due, but ${formatMoney(paidMinor, currency)} was paid.`,
    next: 'Nothing was sold. Correct the amount and take the payment again.',
  }),
  LIMIT_EXCEEDED: ({ name, limit }) => ({
    what: `The limit for ${name} is ${count(limit)}.`,
    next: 'Choose fewer, or do the rest separately.',
  }),
  TOO_FEW_HELD: ({ needed, held }) => ({
    what: `Nobody was added: the list needs ${count(needed)}, and this hold has ${count(held)}.`,
    next: 'Hold more places under House seats, or shorten the list.',
  }),
  ONE_CURRENCY: () => ({
    what: 'A basket can only have one currency.',
    next: 'Sell this basket first, then start a new one.',
  }),
  ORDER_EXISTS: ({ number }) => ({
    what: `This sale has already been made, with other tickets: order ${number}.`,
    next: 'Nothing was sold twice. Start a new sale for the other tickets.',
  }),
  ORDER_ABANDONED: () => ({
    what: 'The answer to this sale was lost, and it did not go through.',
    next: 'Give the money back, or start the sale again.',
  }),
  DISK_FAILED: () => ({
    what: 'This till cannot save to its own disk, so it cannot sell.',
    next: 'Nothing was sold. Sell at another till and call an admin: the disk may be full.',
  }),
}

function remainderText(left: number, wheelchairPlaces = false): string {
  if (wheelchairPlaces)
    return left === 0 ? 'has no wheelchair place left' : `has only ${count(left)} wheelchair places left`
  return left === 0 ? 'is sold out' : `has only ${count(left)} left`
}

function takenText(taken: readonly TakenPlace[]): string {
  const [first, ...others] = taken
  if (!first) return 'These places are no longer free.'
  const more = others.length === 0 ? '' : `, and ${count(others.length)} more`
  return `${first.placeLabel} is ${stateText(first)}${more}.`
}

function leftText(left: readonly PlacesLeft[]): string {
  const open = left.filter(area => area.left > 0)
  if (open.length === 0) return 'Nothing is left.'
  return `Left: ${open.map(area => `${count(area.left)} in ${area.areaName}`).join(', ')}.`
}

function stateText({ state, terminalId, sellerName, reason }: TakenPlace): string {
  if (saleKeptFor(reason)) return `kept for ${saleKeptFor(reason)}, a sale that is missing since the restore`
  if (state === 'block') return reason ? `held by the house: ${reason}` : 'held by the house'
  const what = { hold: 'held', reservation: 'reserved', sale: 'sold' }[state]
  if (!terminalId) return what
  return sellerName ? `${what} by ${terminalId} (${sellerName})` : `${what} by ${terminalId}`
}
