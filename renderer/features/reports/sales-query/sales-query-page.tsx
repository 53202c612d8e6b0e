import { type KeyboardEvent, useState } from 'react'
import { exampleNames, exampleSql } from '#shared/imports/examples'
import type { QueryAnswer } from '#shared/reports/contract'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Chip } from '../../../ui/chip'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { adminText } from '../../../ui/text/later'
import { TextArea } from '../../../ui/text-area'
import { useAction } from '../../../ui/use-action'
import { AnswerTable } from './answer-table'
import { SchemaList } from './schema-list'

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
