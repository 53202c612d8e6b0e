import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { type Price, pricesAtMost, type TicketType } from '#shared/events/event'
import type { NewPrice } from '#shared/events/make-events'
import type { PriceChange } from '#shared/events/productions'
import { coded } from '#shared/languages/coded'
import type { Actor } from '../../terminal/audit-log'
import { found, type RecordChange } from '../../terminal/edit-record'
import { editType, isToSet } from './edits'
import { listedPrices } from './lists/listed-prices'
import type { MakingOptions } from './making'

/** Edits the prices of a ticket type. Tickets that are already held, reserved or sold keep their price. */
export function createPriceEdits(
  options: MakingOptions,
): Service<'events', `${'add' | 'set' | 'remove'}Price`> {
  return {
    addPrice: (by, { price, ...step }) =>
      editType(options, by, step, value => {
        const before = priceOf(value, price.priceType)
        if (before?.priceMinor === price.priceMinor && before.name === price.name) return { value }
        if (before) throw new Refusal('EDITED_MEANWHILE', { what: value.name })
        return added(options, value, price)
      }),

    setPrice: (by, { priceType, seenMinor: seen, priceMinor: wanted, ...step }) =>
      editType(options, by, step, value => {
        const price = found(priceOf(value, priceType), 'price', priceType)
        const what = `${value.name}, ${price.name}`
        return isToSet(what, { now: price.priceMinor, seen, wanted })
          ? repriced(value, price, wanted)
          : { value }
      }),

    removePrice: (by, { priceType, seenMinor: seen, ...step }) =>
      editType(options, by, step, value => {
        const price = priceOf(value, priceType)
        const what = `${value.name}, ${price?.name}`
        return price && isToSet(what, { now: price.priceMinor, seen, wanted: undefined })
          ? removed(value, price)
          : { value }
      }),
  }
}

/** Adds, sets or removes a price, regardless of its current value. */
export const changePrice = (options: MakingOptions, by: Actor, eventId: string, change: PriceChange) =>
  editType(options, by, { eventId, type: change.type }, value => {
    const [before, wanted] = [priceOf(value, change.priceType), change.price]
    if (!wanted) return before ? removed(value, before) : { value }
    if (!before) return added(options, value, wanted)
    return before.priceMinor === wanted.priceMinor ? { value } : repriced(value, before, wanted.priceMinor)
  })

const priceOf = ({ prices }: TicketType, priceType: string) => prices.find(one => one.priceType === priceType)

async function added(
  options: MakingOptions,
  value: TicketType,
  price: NewPrice,
): Promise<RecordChange<TicketType>> {
  if (value.prices.length >= pricesAtMost)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.pricesOf(value.name), limit: pricesAtMost })
  return {
    value: { ...value, prices: [...value.prices, price] },
    ...(await listedPrices(options, [price])),
    action: 'price-added',
    detail: { ...price },
  }
}

const repriced = (value: TicketType, price: Price, priceMinor: number): RecordChange<TicketType> => ({
  value: { ...value, prices: value.prices.map(one => (one === price ? { ...price, priceMinor } : one)) },
  action: 'price-set',
  detail: { priceType: price.priceType, fromMinor: price.priceMinor, toMinor: priceMinor },
})

function removed(value: TicketType, price: Price): RecordChange<TicketType> {
  const prices = value.prices.filter(one => one !== price)
  if (prices.length === 0) throw new Refusal('NOT_FOUND', { what: 'other price', id: value.name })
  return { value: { ...value, prices }, action: 'price-removed', detail: { ...price } }
}
