import { useState } from 'react'
import { answersTo } from '#shared/base/folded'
import type { reports } from '#shared/reports/reports'
import { Card } from '../../../ui/card'
import { CheckBox } from '../../../ui/check-box'
import { TextField } from '../../../ui/field'
import { reportsText } from '../../../ui/text/later'
import { columnOf, type ReportRow } from '../rules/table'
import { type Telling, valueText } from '../rules/value-text'

const text = reportsText.statement
/** How many of the latest events are listed; typing finds the others. */
const mostListed = 100

const valueIn = (row: ReportRow, key: keyof typeof reports.statement) =>
  row[columnOf('statement', key).at] ?? null

interface EventChoiceProps {
  rows: readonly ReportRow[]
  chosen: readonly string[]
  told: Telling
  onChosen(eventIds: readonly string[]): void
}

/** The events that have sold anything, to be ticked. */
export function EventChoice({ rows, chosen, told, onChosen }: EventChoiceProps) {
  const [typed, setTyped] = useState('')
  const events = rows
    .map(row => ({
      eventId: String(valueIn(row, 'eventId')),
      label: [
        valueIn(row, 'event'),
        valueText(valueIn(row, 'starts'), 'instant', told),
        valueIn(row, 'presenter'),
      ]
        .filter(Boolean)
        .join(' · '),
    }))
    .filter(({ label }) => answersTo(typed, label))
    .slice(-mostListed)
  return (
    <Card className="shrink-0 gap-2 p-3 print:hidden">
      <TextField label={text.choose} placeholder={text.chooseHint} value={typed} onValue={setTyped} />
      <div className="max-h-36 overflow-y-auto">
        {events.length === 0 && <p className="text-ink-faint">{text.none}</p>}
        {events.map(({ eventId, label }) => (
          <CheckBox
            key={eventId}
            label={label}
            checked={chosen.includes(eventId)}
            onChecked={is => onChosen(is ? [...chosen, eventId] : chosen.filter(own => own !== eventId))}
          />
        ))}
      </div>
    </Card>
  )
}
