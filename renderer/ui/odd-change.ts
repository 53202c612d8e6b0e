import { isOddChange } from '#shared/drawers/plausible'
import { commonText, formatMoney } from './text'

/** The confirmation prompt for an implausible amount of change, or false if the amount is plausible. */
export const changeWarning = (changeMinor: number, currency: string): string | false =>
  isOddChange(changeMinor, currency) && commonText.doubt.change(formatMoney(changeMinor, currency))
