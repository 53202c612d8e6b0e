import { type ReactNode, useState } from 'react'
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
import { ChargesChange } from '../charges-change'
import { withKeys } from '../date-grid'
import { inSameRun } from './same-run'

interface JoiningProps {
  production: Production
  onChanged(): Promise<void>
}

/** Offers to add standalone events with the same name to this production. */
export function Namesakes({ production: { productionId, dates, namesakes }, onChanged }: JoiningProps) {
  // A production with one date is itself a standalone event.
  const own = dates.some(date => date.eventId === productionId) ? [productionId] : []
  return (
    <DateChoice
      text={productionText.namesakes}
      dates={namesakes}
      proposed={inSameRun(dates, namesakes)}
      most={namesakes.length}
      warning={chosen => (
        <ChargesChange from={chosen} to={productionId} currency={dates[0]?.currency ?? ''} />
      )}
      send={chosen =>
        terminal.events.joinProduction({ productionId, eventIds: [...own, ...chosen] }).then(onChanged)
      }
    />
  )
}

/** Offers to turn dates of this production into standalone events. */
export function TakingOut({ production: { productionId, dates }, onChanged }: JoiningProps) {
  return (
    <DateChoice
      text={productionText.takingOut}
      dates={dates}
      proposed={[]}
      most={dates.length - 1}
      warning={([eventId]) =>
        eventId && <ChargesChange from={[productionId]} to={eventId} currency={dates[0]?.currency ?? ''} />
      }
      send={eventIds => terminal.events.leaveProduction({ productionId, eventIds }).then(onChanged)}
    />
  )
}

interface DateChoiceProps {
  text: typeof productionText.namesakes
  dates: Production['namesakes']
  proposed: string[]
  most: number
  warning(chosen: string[]): ReactNode
  send(eventIds: string[]): Promise<void>
}

function DateChoice({ text, dates, proposed, most, warning, send }: DateChoiceProps) {
  const timeZone = useTimeZone()
  const [chosen, setChosen] = useState<string[]>()
  const { state, busy, run } = useAction(async (eventIds: string[]) => {
    await send(eventIds)
    setChosen(undefined)
  })
  return (
    <Card className="gap-2 px-4 py-2">
      <div className="flex items-center justify-between gap-3">
        <p>{text.found(dates.length)}</p>
        <Button aria-expanded={chosen !== undefined} onClick={() => setChosen(chosen ? undefined : proposed)}>
          {chosen ? text.leave : text.choose}
        </Button>
      </div>
      {chosen && (
        <>
          <div className="grid max-h-60 grid-cols-2 gap-x-3 overflow-y-auto px-1">
            {dates.map(({ eventId, start, location }) => (
              <CheckBox
                key={eventId}
                label={`${fullMoment(start, timeZone)} · ${location}`}
                checked={chosen.includes(eventId)}
                onChecked={isIn => setChosen(withKeys(chosen, [eventId], isIn))}
              />
            ))}
          </div>
          {warning(chosen)}
          <div className="flex items-center justify-between gap-3">
            <p className="text-ink-soft">{text.follows}</p>
            <Button
              kind="primary"
              busy={busy}
              disabled={chosen.length === 0 || chosen.length > most}
              onClick={() => void run(chosen)}
            >
              {text.confirm(chosen.length)}
            </Button>
          </div>
        </>
      )}
      <FailureCallout state={state} />
    </Card>
  )
}
