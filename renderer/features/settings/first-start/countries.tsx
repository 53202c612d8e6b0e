import { barredCountries } from '#shared/signing/fiscal-duties'
import { Callout } from '../../../ui/banner'
import { format } from '../../../ui/text'
import { firstStartText as text } from '../../../ui/text/later'

/** Lists the countries whose legal requirements this till does not meet. Shown before any sale is made. */
export function Countries() {
  const names = new Intl.DisplayNames(format.locale, { type: 'region' })
  const barred = barredCountries
    .map(({ country, source }) => ({ name: names.of(country) ?? country, source }))
    .sort((one, other) => one.name.localeCompare(other.name, format.locale))
  return (
    <div className="col-span-2">
      <Callout tone="warn" title={text.barred(barred.map(({ name }) => name))}>
        <p>{text.barredWhy}</p>
        <details>
          <summary className="w-fit cursor-pointer">{text.sources}</summary>
          <ul className="select-text break-all text-meta">
            {barred.map(({ name, source }) => (
              <li key={source}>
                {name}: {source}
              </li>
            ))}
          </ul>
        </details>
      </Callout>
    </div>
  )
}
