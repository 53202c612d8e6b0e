import { Search } from 'lucide-react'
import { type FormEvent, useEffect, useState } from 'react'
import { type LogFilter, logFilter, logLevel, logLinesAtMost } from '#shared/logs/log-lines'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { Page } from '../../ui/page'
import { Select } from '../../ui/select'
import { logsText as text } from '../../ui/text/later'
import { useLatest } from '../../ui/use-latest'
import { LogTable } from './log-table'

const all = ''
const everything: LogFilter = { level: 'info', text: '' }
const read = (filter: LogFilter) => terminal.logs.read(filter)

/** The technical logs of all tills, merged by time. */
export function LogsPage() {
  const [filter, setFilter] = useState(everything)
  const { state, answer, run } = useLatest(read)
  useEffect(() => void run(everything), [run])
  const tills = answer?.tills ?? []

  function ask(next: LogFilter) {
    setFilter(next)
    void run(next)
  }
  function submit(event: FormEvent) {
    event.preventDefault()
    ask(filter)
  }

  return (
    <Page title={text.title} intro={text.intro}>
      <Card className="shrink-0">
        <form
          onSubmit={submit}
          className="grid grid-cols-[11rem_12rem_minmax(0,1fr)_auto] items-end gap-3 p-4"
        >
          <Select
            label={text.till}
            value={filter.terminalId ?? all}
            options={[
              { value: all, label: text.allTills },
              ...tills.map(({ terminalId, name }) => ({
                value: terminalId,
                label: name === terminalId ? name : `${terminalId} ${name}`,
              })),
            ]}
            onValue={chosen => ask({ ...filter, terminalId: chosen === all ? undefined : chosen })}
          />
          <Select
            label={text.level}
            value={filter.level}
            options={logLevel.options.map(value => ({ value, label: text.fromLevel[value] }))}
            onValue={level => ask({ ...filter, level })}
          />
          <TextField
            label={text.words}
            value={filter.text}
            onValue={words => setFilter({ ...filter, text: words })}
            maxLength={logFilter.shape.text.maxLength ?? undefined}
            spellCheck={false}
            autoFocus
          />
          <Button
            type="submit"
            kind="primary"
            keys="Enter"
            busy={state.status === 'busy'}
            icon={<Search size={16} aria-hidden />}
          >
            {text.read}
          </Button>
        </form>
      </Card>
      <FailureCallout state={state} />
      {(['silent', 'older', 'off'] as const).map(why => {
        const missing = tills.filter(till => till.state === why).map(till => till.terminalId)
        return missing.length > 0 && <Callout key={why} tone="warn" title={text.missing[why](missing)} />
      })}
      {answer && (
        <Card className="min-h-0 overflow-hidden">
          <LogTable lines={answer.lines} />
        </Card>
      )}
      {answer?.lines.length === logLinesAtMost && (
        <p className="text-ink-faint text-meta">{text.newest(logLinesAtMost)}</p>
      )}
    </Page>
  )
}
