import { type KeyboardEvent, useState } from 'react'
import { exampleNames, exampleSql } from '#shared/imports/examples'
import type { QueryAnswer } from '#shared/reports/contract'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Chip } from '../../../ui/chip'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { Table } from '../../../ui/table'
import { adminText, laterText } from '../../../ui/text/later'
import { TextArea } from '../../../ui/text-area'
import { useAction } from '../../../ui/use-action'

const text = adminText.salesQuery

/** Runs a read-only SQL query on this till's reporting copy, and shows the copy's schema beside it. */
export function SalesQueryPage() {
  const [sql, setSql] = useState<string>(text.example)
  const [answer, setAnswer] = useState<QueryAnswer>()
  const { state, busy, run } = useAction(async (asked: string) =>
    setAnswer(await terminal.reports.query({ sql: asked })),
  )
  const ask = () => {
    if (sql.trim() !== '' && !busy) void run(sql)
  }
  const show = (example: string) => {
    setSql(example)
    void run(example)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    ask()
  }
  return (
    <Page title={text.title} intro={text.intro}>
      <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(75)] gap-3">
        <div className="flex min-h-0 min-w-0 flex-col gap-3">
          <Card className="shrink-0">
            {/* biome-ignore lint/a11y/noStaticElementInteractions: the text field in it takes the keys */}
            <div className="grid gap-3 p-4" onKeyDown={onKeyDown}>
              <fieldset className="flex flex-wrap gap-1.5">
                <legend className="sr-only">{text.examples}</legend>
                {exampleNames.map(name => (
                  <Chip key={name} pressed={sql === exampleSql(name)} onClick={() => show(exampleSql(name))}>
                    {text.exampleNames[name]}
                  </Chip>
                ))}
              </fieldset>
              <TextArea label={text.question} value={sql} onValue={setSql} rows={5} className="font-mono" />
              <Button kind="primary" keys="Ctrl ↵" busy={busy} className="justify-self-start" onClick={ask}>
                {text.run}
              </Button>
            </div>
          </Card>
          <FailureCallout state={state} />
          {answer && <AnswerTable answer={answer} />}
        </div>
        <SchemaList />
      </div>
    </Page>
  )
}

/** A query's raw result rows: amounts in minor units, timestamps in UTC. */
function AnswerTable({ answer: { columns, rows, more, revision } }: { answer: QueryAnswer }) {
  const numbered = rows.map((values, at) => ({ at, values }))
  return (
    <Card className="min-h-0 grow" title={text.rows(rows.length, more, revision)}>
      <Table
        caption={text.answer}
        columns={columns.map((title, at) => ({
          id: `${at}`,
          title,
          align: rows.every(row => row[at] === null || typeof row[at] === 'number') ? 'end' : 'start',
          cell: ({ values }: (typeof numbered)[number]) => values[at] ?? '–',
        }))}
        rows={numbered}
        rowKey={({ at }) => `${at}`}
        empty={text.none}
      />
    </Card>
  )
}

/** The tables of the reporting copy. Each expands to its columns and their descriptions. */
function SchemaList() {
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
