import { typedPrice } from '#shared/base/money'

/** A donation's sum. `1,000` can only be a thousand here, and the till asks about so large a sum. */
export const typedDonation = (typed: string, currency: string): number | undefined =>
  typedPrice(typed, currency) ??
  typedPrice(typed.replace(/^(?=[.,]\d)/, '0').replace(/(?<=^\D?[1-9]\d{0,2})[.,](?=\d{3}$)/, ''), currency)
