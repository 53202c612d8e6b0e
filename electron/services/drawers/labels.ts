import type { Closing, ShiftReport } from '#shared/drawers/report'
import type { ReplicaState } from '../../replica'

/** What the events of a report and their price types are called now. */
export function labelsOf({ houses }: ReplicaState, { sections }: ShiftReport): Closing['labels'] {
  const labels: Closing['labels'] = {}
  for (const { eventId, priceType } of sections.flatMap(({ tickets }) => tickets)) {
    const house = houses.get(eventId)
    if (!house?.event) continue
    const { name, start } = house.event.value
    const prices = [...house.ticketTypes.values()].flatMap(({ value }) => value.prices)
    const priceName = prices.find(own => own.priceType === priceType)?.name ?? priceType
    labels[eventId] = { name, start, prices: { ...labels[eventId]?.prices, [priceType]: priceName } }
  }
  return labels
}
