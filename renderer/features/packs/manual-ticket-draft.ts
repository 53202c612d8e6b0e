import { folded, searchText, seeker } from '#shared/base/folded'
import { typedMinor } from '#shared/base/money'
import type { ManualTicketOffer } from '#shared/packs/contract'
import { named } from '../../ui/text'

export const empty = { number: '', seat: '', area: '', typedArea: '', price: '', typedPrice: '' }
type ManualTicketDraft = typeof empty

export const keyOf = ({ choice }: ManualTicketOffer) =>
  `${choice.areaId} ${choice.ticketType} ${choice.priceType}`

/** Changing the seat resets the section and price. */
export const withSeat = ({ number }: ManualTicketDraft, seat: string): ManualTicketDraft => ({
  ...empty,
  number,
  seat,
})

/**
 * Narrows down the offers. Returns the areas that contain the typed place, the prices in the selected (or only) area, and
 * the typed, selected or first price.
 */
export function narrowed(
  offers: readonly ManualTicketOffer[],
  currency: string,
  { area, typedArea, price, typedPrice }: ManualTicketDraft,
) {
  const areas = new Map(offers.map(offer => [offer.choice.areaId, offer.areaName]))
  const fitting = [...areas].filter(([, name]) => seeker(typedArea)(searchText(named(name))))
  // Use the section whose name matches exactly or, failing that, the only section whose name contains the typed words.
  const typed = fitting.find(([, name]) => fitting.length === 1 || folded(named(name)) === folded(typedArea))
  const areaId = typedArea ? typed?.[0] : area
  const prices = offers.filter(offer => (areas.size === 1 && !typedArea) || offer.choice.areaId === areaId)
  const isTyped = (offer: ManualTicketOffer) =>
    offer.totalMinor === typedMinor(typedPrice, currency) ||
    (folded(typedPrice) !== '' && folded(named(offer.priceName)).startsWith(folded(typedPrice)))
  const meant = typedPrice
    ? prices.find(isTyped)
    : (prices.find(offer => keyOf(offer) === price) ?? prices[0])
  return { areas, prices, meant, isAreaUnknown: typedArea !== '' && fitting.length === 0 }
}
