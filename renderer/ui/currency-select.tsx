import { currencyCodes } from '#shared/base/currencies'
import { Select } from './select'
import { format } from './text'

const names = new Intl.DisplayNames(format.locale, { type: 'currency' })
const options = currencyCodes.map(code => ({
  value: code,
  label: `${code} · ${names.of(code) ?? code}`,
}))

/** A currency selector. The user can type a currency code to find it. */
export function CurrencySelect(props: {
  label: string
  value: string
  disabled?: boolean
  onValue(code: string): void
}) {
  return <Select {...props} options={options} />
}
