import { ChevronDown, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { answersTo } from '#shared/base/folded'
import type { SettlementLine } from '#shared/drawers/settlement'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { CheckBox } from '../../../ui/check-box'
import { TextField } from '../../../ui/field'
import { reveal } from '../../../ui/reveal'
import { statementText } from '../../../ui/text/later'
import { marked } from '../rules/choices'
import { promotersOf, type SettlementRun, type SettlementsByEvent } from './runs'
import { useDates } from './use-dates'

const text = statementText.choice
/** The maximum number of productions listed; the rest can be found by searching. */
const mostListed = 50

interface Ticks {
  settled: SettlementsByEvent
  changed: ReadonlySet<number>
  chosen: readonly string[]
  onChosen(eventIds: readonly string[]): void
}

/** A checklist of productions that expand to show their dates. Selected productions stay listed regardless of the search text. */
export function RunChoice({ runs, ...ticks }: Ticks & { runs: readonly SettlementRun[] }) {
  const dates = useDates()
  const [typed, setTyped] = useState('')
  const found = runs.filter(({ lines }) =>
    answersTo(typed, [lines[0]?.event, ...promotersOf(lines)].join(' ')),
  )
  const chosen = new Set(ticks.chosen)
  const ticked = runs.filter(({ lines }) => lines.some(line => chosen.has(line.eventId)))
  return (
    <Card className="gap-2 p-3">
      <TextField label={text.label} placeholder={text.hint} value={typed} onValue={setTyped} />
      <div className={chosen.size > 0 ? 'max-h-44 overflow-y-auto' : 'max-h-[55vh] overflow-y-auto'}>
        {[...new Set([...found.slice(0, mostListed), ...ticked])].map(run => (
          <RunRow key={run.productionId} run={run} dates={dates} {...ticks} />
        ))}
        {found.length === 0 && <p className="text-ink-faint">{text.none}</p>}
        {found.length > mostListed && <p className="text-ink-faint">{text.more}</p>}
      </div>
    </Card>
  )
}

function RunRow(props: Ticks & { run: SettlementRun; dates: ReturnType<typeof useDates> }) {
  const { run, dates, settled, changed, chosen, onChosen } = props
  const { lines, due } = run
  const [isOpen, setOpen] = useState(false)
  const { runWords, startOf, markOf } = dates
  const ticked = lines.filter(line => chosen.includes(line.eventId)).length
  const without = (gone: readonly SettlementLine[]) =>
    chosen.filter(id => gone.every(line => line.eventId !== id))
  const mark = (eventId = '') => {
    const own = settled.get(eventId)
    if (!own) return []
    return [statementText.settlement(own.number), ...(changed.has(own.number) ? [statementText.changed] : [])]
  }
  const Chevron = isOpen ? ChevronDown : ChevronRight
  return (
    <div className="wrap-anywhere border-line border-t py-1">
      <div ref={ticked > 0 && !isOpen ? reveal : undefined}>
        <CheckBox
          label={marked(runWords(lines), lines.every(markOf) ? lines.map(markOf)[0] : undefined)}
          checked={ticked > 0}
          onChecked={is => onChosen(is ? [...chosen, ...due] : without(lines))}
        />
        <div className="flex items-center justify-between gap-2 pl-6 text-ink-soft text-meta">
          <span>{[...promotersOf(lines), ...mark(due[0])].join(' · ')}</span>
          {lines.length > 1 && (
            <Button
              kind="quiet"
              size="tight"
              icon={<Chevron size={14} aria-hidden />}
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
            >
              {ticked > 0 ? text.some(ticked, lines.length) : statementText.dates(lines.length)}
            </Button>
          )}
        </div>
      </div>
      {isOpen && (
        <div className="pl-6">
          {lines.map(line => (
            <CheckBox
              key={line.eventId}
              label={marked([startOf(line), ...mark(line.eventId)].join(' · '), markOf(line))}
              checked={chosen.includes(line.eventId)}
              onChecked={is => onChosen(is ? [...chosen, line.eventId] : without([line]))}
            />
          ))}
        </div>
      )}
    </div>
  )
}
