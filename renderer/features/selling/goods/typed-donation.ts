import { typedPrice } from '#shared/base/money'

/** In a donation, `1,000` can only mean one thousand. The till asks the cashier to confirm such large amounts anyway. */
export const typedDonation = (typed: string, currency: string): number | undefined =>
  typedPrice(typed, currency) ??
  typedPrice(typed.replace(/^(?=[.,]\d)/, '0').replace(/(?<=^\D?[1-9]\d{0,2})[.,](?=\d{3}$)/, ''), currency)
