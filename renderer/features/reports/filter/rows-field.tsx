import { reportsText } from '../../../ui/text/later'
import { type ReportSelection, rowKinds } from '../rules/asked'
import { useAsked } from '../use-asked'

const text = reportsText.filter.rows

/** Switches between a row for each production and a row for each date. */
export function RowsField({ rows }: { rows: ReportSelection['rows'] }) {
  const [asked, ask] = useAsked()
  return (
    <fieldset
      aria-label={text.label}
      className="ml-auto flex h-8 rounded-control border border-line-strong bg-surface p-0.5"
    >
      {rowKinds.map(kind => (
        <button
          key={kind}
          type="button"
          aria-pressed={kind === rows}
          onClick={() => ask({ ...asked, rows: kind })}
          className="rounded-key px-2.5 text-ink-soft text-label hover:text-ink aria-pressed:bg-accent-soft aria-pressed:text-accent"
        >
          {text[kind]}
        </button>
      ))}
    </fieldset>
  )
}
