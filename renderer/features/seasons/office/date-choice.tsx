import { useState } from 'react'
import { folded } from '#shared/base/folded'
import { inOrder, useEvents } from '../../../stores/events'
import { useTimeZone } from '../../../stores/terminal'
import { Card } from '../../../ui/card'
import { CheckBox } from '../../../ui/check-box'
import { TextField } from '../../../ui/field'
import { seasonsText } from '../../../ui/text/later'
import { dateName } from '../words'

const text = seasonsText.form

/** A checklist of upcoming performances for a package. Past performances stay in the package but are not shown. */
export function DateChoice(props: {
  chosen: string[]
  problem: string | undefined
  onChosen(eventIds: string[]): void
}) {
  const { chosen, problem, onChosen } = props
  const timeZone = useTimeZone()
  const [search, setSearch] = useState('')
  // The package's original dates are listed first. Ticking a date does not reorder the list.
  const [atFirst] = useState(() => new Set(chosen))
  const words = folded(search).split(' ')
  const dates = inOrder(useEvents())
    .filter(({ eventId, status }) => status !== 'cancelled' || chosen.includes(eventId))
    .sort((a, b) => Number(atFirst.has(b.eventId)) - Number(atFirst.has(a.eventId)))
    .map(event => ({
      eventId: event.eventId,
      label: [
        dateName(event, timeZone),
        event.location,
        event.status !== 'on-sale' &&
          seasonsText.packages[event.status === 'cancelled' ? 'cancelled' : 'offSale'],
      ]
        .filter(Boolean)
        .join(' · '),
    }))
    .filter(({ label }) => words.every(word => folded(label).includes(word)))
  return (
    <Card title={seasonsText.sale.dates} aside={seasonsText.fixed(chosen.length)} className="shrink-0">
      <div className="grid gap-2 p-4">
        <TextField
          name="find"
          label={text.find}
          hint={text.datesHint}
          error={problem}
          value={search}
          onValue={setSearch}
          // Keep Enter from submitting the form.
          onKeyDown={event => event.key === 'Enter' && event.preventDefault()}
          autoComplete="off"
        />
        <div className="grid max-h-64 content-start overflow-y-auto px-1">
          {dates.map(({ eventId, label }) => (
            <CheckBox
              key={eventId}
              label={label}
              checked={chosen.includes(eventId)}
              onChecked={isIn => onChosen(isIn ? [...chosen, eventId] : chosen.filter(id => id !== eventId))}
            />
          ))}
        </div>
      </div>
    </Card>
  )
}
