import { useState } from 'react'
import type { Production } from '#shared/events/productions'
import { useTimeZone } from '../../../../stores/terminal'
import { terminal } from '../../../../transport'
import { Button } from '../../../../ui/button'
import { Card } from '../../../../ui/card'
import { CheckBox } from '../../../../ui/check-box'
import { fullMoment } from '../../../../ui/dates'
import { FailureCallout } from '../../../../ui/failure-callout'
import { productionText } from '../../../../ui/text/later'
import { useAction } from '../../../../ui/use-action'
import { withKeys } from '../date-grid'
import { inSameRun } from './same-run'

const text = productionText.namesakes

/** Offers to make single events of the same name dates of this production. */
export function Namesakes({ production, onChanged }: { production: Production; onChanged(): Promise<void> }) {
  const { productionId, dates, namesakes } = production
  const timeZone = useTimeZone()
  const [chosen, setChosen] = useState<string[]>()
  const { state, busy, run } = useAction(async (eventIds: string[]) => {
    // A production of one date is a single event itself.
    const own = dates.some(date => date.eventId === productionId) ? [productionId] : []
    await terminal.events.joinProduction({ productionId, eventIds: [...own, ...eventIds] })
    await onChanged()
    setChosen(undefined)
  })
  return (
    <Card className="gap-2 px-4 py-2">
      <div className="flex items-center justify-between gap-3">
        <p>{text.found(namesakes.length)}</p>
        <Button
          aria-expanded={chosen !== undefined}
          onClick={() => setChosen(chosen ? undefined : inSameRun(dates, namesakes))}
        >
          {chosen ? text.leave : text.choose}
        </Button>
      </div>
      {chosen && (
        <>
          <div className="grid max-h-60 grid-cols-2 gap-x-3 overflow-y-auto px-1">
            {namesakes.map(({ eventId, start, location }) => (
              <CheckBox
                key={eventId}
                label={`${fullMoment(start, timeZone)} · ${location}`}
                checked={chosen.includes(eventId)}
                onChecked={isIn => setChosen(withKeys(chosen, [eventId], isIn))}
              />
            ))}
          </div>
          <div className="flex items-center justify-between gap-3">
            <p className="text-ink-soft">{text.follows}</p>
            <Button
              kind="primary"
              busy={busy}
              disabled={chosen.length === 0}
              onClick={() => void run(chosen)}
            >
              {text.join(chosen.length)}
            </Button>
          </div>
        </>
      )}
      <FailureCallout state={state} />
    </Card>
  )
}
