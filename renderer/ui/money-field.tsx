import { currencySymbol } from '#shared/base/money'
import { TextField, type TextFieldProps } from './field'

/** A text field for an amount; `typedMinor` reads it. Unlike in a number field, the mouse wheel cannot change it. */
export function MoneyField({ currency, ...field }: TextFieldProps & { currency: string }) {
  return (
    <TextField
      inputMode="decimal"
      autoComplete="off"
      {...field}
      unit={currencySymbol(currency)}
      isUnitFirst
      className="figures text-right"
    />
  )
}
