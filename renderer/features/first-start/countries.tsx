import { barredCountries } from '#shared/domain/fiscal-duties'
import { format, firstStartText as text } from '../../ui/text'

/** Says where the law asks more of a till than this one does, before anybody sells with it. */
export function Countries() {
  const names = new Intl.DisplayNames(format.locale, { type: 'region' })
  const barred = barredCountries
    .map(({ country, source }) => ({ name: names.of(country) ?? country, source }))
    .sort((one, other) => one.name.localeCompare(other.name, format.locale))
  return (
    <div className="col-span-2 rounded-lg border border-warn-line bg-warn-soft px-4 py-2 text-meta">
      <p>
        <strong className="font-semibold">{text.barred(barred.map(({ name }) => name))}</strong>{' '}
        {text.barredWhy}
      </p>
      <details>
        <summary className="w-fit cursor-pointer text-ink-soft">{text.sources}</summary>
        <ul className="select-text break-all text-ink-soft">
          {barred.map(({ name, source }) => (
            <li key={source}>
              {name}: {source}
            </li>
          ))}
        </ul>
      </details>
    </div>
  )
}
