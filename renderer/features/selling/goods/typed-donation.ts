import { typedPrice } from '#shared/base/money'

/** In a donation, `1,000` can only mean one thousand, and the till asks for confirmation of amounts that large. */
export const typedDonation = (typed: string, currency: string): number | undefined =>
  typedPrice(typed, currency) ??
  typedPrice(typed.replace(/^(?=[.,]\d)/, '0').replace(/(?<=^\D?[1-9]\d{0,2})[.,](?=\d{3}$)/, ''), currency)
