import { type ComponentType, use } from 'react'
import { FeeCard } from './fee-card'
import { FreeTicketsCard } from './free-tickets-card'
import { HouseCard } from './house-card'
import { ReadSettings, type SellingCardProps } from './parts/use-settings'
import { RoundingCard } from './rounding-card'
import { TaxCard } from './tax-card'
import { TimesCard } from './times-card'

export { LanguagesCard } from './languages-card'

/** The house's card, on the settings that its page has read. */
export function House() {
  const read = use(ReadSettings)
  return read?.settings && <HouseCard now={read.settings.house} onSaved={house => read.keep({ house })} />
}

const ofSelling = (Card: ComponentType<SellingCardProps>) =>
  function OfSelling() {
    const read = use(ReadSettings)
    if (!read?.settings) return null
    const { house, selling } = read.settings
    return (
      <Card
        now={selling}
        currency={house?.currency ?? 'EUR'}
        onSaved={saved => read.keep({ selling: saved })}
      />
    )
  }

export const Tax = ofSelling(TaxCard)
export const Fee = ofSelling(FeeCard)
export const Rounding = ofSelling(RoundingCard)
export const Times = ofSelling(TimesCard)
export const FreeTickets = ofSelling(FreeTicketsCard)
