import { Select } from '../../../ui/select'
import { reportsText } from '../../../ui/text/later'
import { useAsked } from '../use-asked'

/** Selects the page's currency, if the venue has more than one. */
export function CurrencyField({ currency, currencies }: { currency: string; currencies: readonly string[] }) {
  const [asked, ask] = useAsked()
  const codes = [...new Set(currencies)]
  if (codes.length < 2) return null
  return (
    <div className="w-20 shrink-0 print:hidden">
      <Select
        label={reportsText.filter.currency}
        labelShown={false}
        value={currency}
        options={codes.map(code => ({ value: code, label: code }))}
        onValue={code => ask({ ...asked, currency: code })}
      />
    </div>
  )
}
