import { isOddChange } from '#shared/drawers/plausible'
import { commonText, formatMoney } from './text'

/** The question about cash that nobody would hand over, if this is such cash. */
export const changeWarning = (changeMinor: number, currency: string): string | false =>
  isOddChange(changeMinor, currency) && commonText.doubt.change(formatMoney(changeMinor, currency))
