import { currencyCodes } from '#shared/base/currencies'
import { Select } from './select'
import { format } from './text'

const names = new Intl.DisplayNames(format.locale, { type: 'currency' })
const options = currencyCodes.map(code => ({
  value: code,
  label: `${code} · ${names.of(code) ?? code}`,
}))

/** Chooses a currency by its code; typing the code finds it. */
export function CurrencySelect(props: {
  label: string
  value: string
  disabled?: boolean
  onValue(code: string): void
}) {
  return <Select {...props} options={options} />
}
