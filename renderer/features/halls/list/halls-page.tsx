import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import type { HallList } from '#shared/halls/contract'
import { newIdFor } from '#shared/halls/ids'
import { useHalls } from '../../../stores/shown-states'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Card } from '../../../ui/card'
import { CheckBox } from '../../../ui/check-box'
import { Page } from '../../../ui/page'
import { eventsText, hallsText as text } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { draftFrom } from '../draft-from'
import { WaitingPlan } from '../files/waiting-plan'
import { layoutPath } from '../paths'
import { HallCard } from './hall-card'
import { HallForm } from './hall-form'

/** A live list of the venue's halls with their layouts and versions, and the form for a new hall. */
export function HallsPage() {
  const list = useHalls()
  const choices = useRead(() => terminal.events.choices()).answer
  const hasNoVenue = choices && choices.venueId === undefined
  return (
    <Page title={text.title} intro={text.intro}>
      <WaitingPlan />
      {hasNoVenue && (
        <Callout tone="warn" title={eventsText.noVenue.title}>
          {text.noVenue}{' '}
          <Link href="/manage/setup" className="text-accent underline">
            {eventsText.noVenue.link}
          </Link>
        </Callout>
      )}
      {list && (
        <div className="grid min-h-0 grid-cols-[minmax(0,1fr)_--spacing(62)] items-start gap-3 overflow-y-auto">
          <div className="grid grid-cols-1 gap-3">
            {list.halls.map(hall => (
              <HallCard key={hall.hallId} hall={hall} others={list.halls.filter(other => other !== hall)} />
            ))}
            {list.halls.length === 0 && (
              <Card title={text.none.title}>
                <p className="max-w-140 p-4 text-ink-soft">{text.none.body}</p>
              </Card>
            )}
          </div>
          <NewHall list={list} />
        </div>
      )}
    </Page>
  )
}

function NewHall({ list }: { list: HallList }) {
  const [, navigate] = useLocation()
  const [takesLoose, setTakesLoose] = useState(false)
  // A retry after a lost response sends the same id, so it does not create a duplicate hall.
  const [ids] = useState(() => new Map<string, string>())
  return (
    <Card title={text.newHall}>
      <HallForm
        taken={list.halls.filter(({ hallId }) => ![...ids.values()].includes(hallId))}
        button={text.create}
        onSend={async details => {
          const id = { hallId: ids.get(details.name) ?? newIdFor(details.name), layoutId: 'usual' }
          ids.set(details.name, id.hallId)
          await terminal.halls.create({ ...id, ...details, layoutName: text.firstLayout })
          if (takesLoose) await draftFrom(await terminal.halls.readLoose(), id)
          navigate(layoutPath(id))
        }}
      >
        {list.looseSeats > 0 && (
          <CheckBox label={text.takeLoose(list.looseSeats)} checked={takesLoose} onChecked={setTakesLoose} />
        )}
      </HallForm>
    </Card>
  )
}
