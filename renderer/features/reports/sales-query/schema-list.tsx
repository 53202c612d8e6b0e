import { useEffect, useState } from 'react'
import type { CopyTable } from '#shared/reports/contract'
import { terminal } from '../../../transport'
import { Card } from '../../../ui/card'
import { translated } from '../../../ui/text'
import { adminText } from '../../../ui/text/later'

const text = adminText.salesQuery

/** The tables of the reporting copy. Each expands to its columns and their descriptions. */
export function SchemaList() {
  const [tables, setTables] = useState<readonly CopyTable[]>([])
  useEffect(() => {
    // A failure is ignored here: the query form reports when the terminal does not answer.
    terminal.reports.schema({}).then(
      answer => setTables(answer.tables),
      () => {},
    )
  }, [])
  return (
    <Card title={text.schema} className="min-h-0">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <section aria-label={text.tables} tabIndex={0} className="min-h-0 grow overflow-auto px-4 pb-3">
        {tables.map(({ name, about, columns }) => (
          <details key={name} className="border-line border-b py-1.5 last:border-b-0">
            <summary className="cursor-pointer font-mono text-label">{name}</summary>
            <p className="py-1 text-ink-soft text-meta">{translated(about)}</p>
            <dl className="grid gap-1 text-meta">
              {columns.map(column => (
                <div key={column.name}>
                  <dt className="inline font-mono">{column.name}</dt>
                  <dd className="text-ink-faint">{translated(column.about)}</dd>
                </div>
              ))}
            </dl>
          </details>
        ))}
      </section>
    </Card>
  )
}
