import { useState } from 'react'
import { Link } from 'wouter'
import type { HallList } from '#shared/halls/contract'
import { useHalls } from '../../stores/shown-states'
import { useTimeZone } from '../../stores/terminal'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { shortDay, timeOfDay } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { named } from '../../ui/text'
import { moveText } from '../../ui/text/later'
import { hallsPath, type LayoutId } from '../halls/paths'
import { Frame } from './frame'
import { RunTable } from './run-table'
import { guestsPath, isLayout, type MoveTargetOption, targetsIn } from './targets'
import { Unpriced } from './unpriced'
import { useKeys } from './use-keys'
import { needsNoChoice, useRun } from './use-run'

const text = moveText.run

/** The upcoming performances that could move to a layout's published version. */
export function RunPage(layout: LayoutId) {
  const halls = useHalls()
  const target = halls && targetsIn(halls).find(({ plan }) => isLayout(plan, layout))
  return (
    <Frame title={target ? moveText.moveTo(target.name) : moveText.title} back={hallsPath}>
      <div className="mx-auto flex min-h-0 w-full max-w-300 flex-col gap-3 p-4">
        {halls && !target && <Callout tone="warn" title={text.notPublished} />}
        {halls && target && <Run key={target.name} halls={halls} target={target} />}
      </div>
    </Frame>
  )
}

function Run({ halls, target }: { halls: HallList; target: MoveTargetOption }) {
  const { listed, reading, moving, moved, failures } = useRun(target)
  const timeZone = useTimeZone()
  const [toggled, setToggled] = useState<ReadonlySet<string>>(new Set())
  const { candidates = [], owing = [] } = listed ?? {}
  // A performance on a different layout is presumably there on purpose, so it is unticked by default.
  const ticked = candidates.filter(
    one => needsNoChoice(one) && (!one.plan || isLayout(one.plan, target.plan)) !== toggled.has(one.eventId),
  )
  const toggle = (eventIds: readonly string[]) =>
    setToggled(new Set([...toggled, ...eventIds].filter(id => toggled.has(id) !== eventIds.includes(id))))
  const unsold = [...new Set(ticked.flatMap(({ effects }) => effects.unsold))]
  // List only the first date of each run, since its new ticket can be copied to the other dates.
  const unpriced = moved
    .filter(({ effects }) => effects.unsold.length > 0)
    .filter((one, n, all) => all.findIndex(({ name }) => name === one.name) === n)
  useKeys({ Enter: ticked.length > 0 && (() => moving.run(ticked)) })
  return (
    <>
      <FailureCallout state={reading} />
      {moved.length > 0 && <Callout tone="ok" title={text.moved(moved.length)} />}
      <div className="grid max-h-48 shrink-0 gap-3 overflow-y-auto empty:hidden">
        {unpriced.map(({ eventId, name, effects }) => (
          <Unpriced key={eventId} {...{ eventId, name }} unsold={effects.unsold} />
        ))}
      </div>
      {listed && (
        <Card className="min-h-24 overflow-hidden">
          <RunTable {...{ halls, target, candidates, ticked, failures }} onToggle={toggle} />
        </Card>
      )}
      {unsold.length > 0 && (
        <Callout tone="warn" title={moveText.effects.unsold(unsold.map(named))}>
          {moveText.effects.unsoldNext}
        </Callout>
      )}
      {candidates.some(needsNoChoice) && (
        <Button
          kind="primary"
          size="touch"
          keys="Enter"
          className="shrink-0 self-start"
          disabled={ticked.length === 0}
          busy={moving.busy}
          onClick={() => moving.run(ticked)}
        >
          {text.moveTicked(ticked.length)}
        </Button>
      )}
      {owing.length > 0 && (
        <Card title={text.owing} className="max-h-48 shrink-0">
          <ul className="overflow-y-auto px-4 py-2">
            {owing.map(({ eventId, name, start, tickets }) => (
              <li key={eventId} className="flex min-h-8 items-center justify-between gap-3">
                <span className="truncate">
                  {shortDay(start, timeZone)}, {timeOfDay(start, timeZone)} · <bdi>{named(name)}</bdi>
                </span>
                <Link href={guestsPath(eventId)} className="shrink-0 text-accent underline">
                  {text.toPrint(tickets)}
                </Link>
              </li>
            ))}
          </ul>
        </Card>
      )}
    </>
  )
}
