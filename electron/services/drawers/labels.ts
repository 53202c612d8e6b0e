import type { Closing, ShiftReport } from '#shared/drawers/report'
import type { ReplicaState } from '../../data/replica'

/** The current names of a report's events and their price types. */
export function labelsOf({ inventories }: ReplicaState, { sections }: ShiftReport): Closing['labels'] {
  const labels: Closing['labels'] = {}
  for (const { eventId, priceType } of sections.flatMap(({ tickets }) => tickets)) {
    const inventory = inventories.get(eventId)
    if (!inventory?.event) continue
    const { name, start } = inventory.event.value
    const prices = [...inventory.ticketTypes.values()].flatMap(({ value }) => value.prices)
    const priceName = prices.find(price => price.priceType === priceType)?.name ?? priceType
    labels[eventId] = { name, start, prices: { ...labels[eventId]?.prices, [priceType]: priceName } }
  }
  return labels
}
