import { Card } from '../../../ui/card'
import { adminText, laterText } from '../../../ui/text/later'

const text = adminText.salesQuery

/** The tables of the reporting copy. Each expands to its columns and their descriptions. */
export function SchemaList() {
  return (
    <Card title={text.schema} className="min-h-0">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <section aria-label={text.tables} tabIndex={0} className="min-h-0 grow overflow-auto px-4 pb-3">
        {Object.entries(laterText.tablesText).map(([name, { about, columns }]) => (
          <details key={name} className="border-line border-b py-1.5 last:border-b-0">
            <summary className="cursor-pointer font-mono text-label">{name}</summary>
            <p className="py-1 text-ink-soft text-meta">{about}</p>
            <dl className="grid gap-1 text-meta">
              {Object.entries(columns).map(([column, meaning]) => (
                <div key={column}>
                  <dt className="inline font-mono">{column}</dt>
                  <dd className="text-ink-faint">{meaning}</dd>
                </div>
              ))}
            </dl>
          </details>
        ))}
      </section>
    </Card>
  )
}
