import { currencyDigits } from '#shared/base/currencies'
import { typedMinor } from '#shared/base/money'
import { format } from '../../../ui/text'

/**
 * Like `typedMinor`, but for amounts in the thousands, such as a target. It also accepts a thousands separator in the
 * screen's language, as in `€2,500`. Price and cash fields reject this, because it could be 2.50 with an extra zero.
 */
export function typedSum(typed: string, currency: string, decimalMark: string = format.decimalMark) {
  const mark = /^[^\d.,]*[1-9]\d{0,2}([.,])\d{3}[^\d.,]*$/.exec(typed)?.[1]
  const isGrouped = mark !== undefined && mark !== decimalMark && currencyDigits(currency) < 3
  return typedMinor((isGrouped ? typed.replace(mark, '') : typed).trim(), currency)
}
