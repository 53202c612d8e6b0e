import { currencyDigits } from '#shared/base/currencies'
import { typedMinor } from '#shared/base/money'
import { format } from '../../../ui/text'

/**
 * `typedMinor` for sums that run into thousands, such as a target. It also reads `€2,500` as the screen's language
 * writes it. Fields for prices and cash do not, because there it may be 2.50 with a zero too many.
 */
export function typedSum(typed: string, currency: string, decimalMark: string = format.decimalMark) {
  const mark = /^[^\d.,]*[1-9]\d{0,2}([.,])\d{3}[^\d.,]*$/.exec(typed)?.[1]
  const isGrouped = mark !== undefined && mark !== decimalMark && currencyDigits(currency) < 3
  return typedMinor((isGrouped ? typed.replace(mark, '') : typed).trim(), currency)
}
