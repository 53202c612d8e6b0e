import { useEffect, useRef, useState } from 'react'
import type { EventSummary } from '#shared/events/contract'
import { usualHoldRules } from '#shared/house-seats/rules'
import {
  type BlockWhy,
  blockedAtOnce,
  isSameWhy,
  rangesOf,
  type SlotRange,
  slotsOf,
} from '#shared/selling/block'
import { mayCall } from '#shared/users/roles'
import type { AreaPlace } from '../../seat-map/occupancy/looks'
import { type PlannedInventory, showInventory, useInventory } from '../../stores/inventory'
import { useUser } from '../../stores/session'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Card } from '../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { KeyedButton } from '../../ui/keyed-button'
import { KeysWait } from '../../ui/next-screen'
import { typedCount } from '../../ui/number-field'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useRead } from '../../ui/use-latest'
import { useNow } from '../../ui/use-now'
import { useOwnKeys } from '../../ui/use-own-keys'
import { OpenOffers } from '../waiting/open-offers'
import { HoldList } from './hold-list'
import { HoldMap } from './hold-map'
import { releaseQuestion } from './release-question'
import { RulesCard } from './rules-card'
import { partOf, whyAt } from './selection'
import { type HouseSeatOutcome, SelectionCard } from './selection-card'
import { Selectors } from './selectors'

const text = laterText.houseSeatsText
const tries = createTryIds()
interface HouseSeatSelection {
  places: readonly AreaPlace[]
  leftOut: readonly AreaPlace[]
  terms: readonly BlockWhy[]
  isFromList: boolean
  /** The text typed in the *How many of them* field. */
  part: string
}
const nothing: HouseSeatSelection = { places: [], leftOut: [], terms: [], isFromList: false, part: '' }

/** A performance's house seats: the map on the left, and the holds or the selection on the right. */
export function HouseSeatsPage({ event: { eventId } }: { event: EventSummary }) {
  useEffect(() => showInventory(eventId), [eventId])
  const shown = useInventory()
  const isShown = shown.status === 'shown' && shown.eventId === eventId
  return isShown ? <EventHouseSeats inventory={shown.inventory} revision={shown.revision} /> : <KeysWait />
}

function EventHouseSeats({ inventory, revision }: { inventory: PlannedInventory; revision: number }) {
  const { eventId } = inventory.event
  const isManager = mayCall('manager', useUser()?.role)
  const nowMs = useNow(10_000)
  const { answer: list, state } = useRead(() => terminal.holds.list({ eventId }), `${revision} ${nowMs}`)
  const [{ places: selected, leftOut, terms, isFromList, part }, setSelection] = useState(nothing)
  const some = typedCount(part)
  const places = some && some < selected.length ? partOf(inventory.plan, selected, some) : selected
  const [outcome, setOutcome] = useState<HouseSeatOutcome>()
  const [showsRules, setShowsRules] = useState(false)
  const form = useRef<HTMLFormElement>(null)
  const root = useOwnKeys<HTMLDivElement>({ 'Ctrl+H': () => form.current?.querySelector('input')?.focus() })

  function onSelect(
    wanted: readonly AreaPlace[],
    how: Partial<Pick<HouseSeatSelection, 'leftOut' | 'isFromList'>> = {},
  ) {
    const whys = wanted.flatMap(place => whyAt(inventory, place) ?? [])
    setSelection({
      places: wanted,
      leftOut: wanted.length > 0 ? slotsOf(rangesOf([...leftOut, ...(how.leftOut ?? [])])) : [],
      isFromList: how.isFromList ?? false,
      part: '',
      terms: whys.filter((why, n) => whys.findIndex(other => isSameWhy(other, why)) === n),
    })
    setOutcome(undefined)
  }
  function onDone(done?: HouseSeatOutcome) {
    setSelection(nothing)
    setOutcome(done)
    const field = root.current?.querySelector('input')
    field?.focus()
    field?.select()
  }
  const due = slotsOf(list?.holds.flatMap(hold => hold.due) ?? []).slice(0, blockedAtOnce)
  const releasing = useAction(async (ranges: SlotRange[]) => {
    const { count } = await tries.send(terminal.blocks.unblock, { eventId, ranges })
    onDone({ what: text.released(count) })
  })

  if (showsRules)
    return <RulesCard rules={inventory.holdRules ?? usualHoldRules} onDone={() => setShowsRules(false)} />
  return (
    <div ref={root} className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_24rem] grid-rows-1 gap-3">
      <Card className="overflow-hidden">
        <Selectors {...{ inventory, selected, onSelect }} />
        {inventory.plan.count > 0 && (
          <div className="flex min-h-0 grow select-none flex-col bg-ground">
            <HoldMap {...{ inventory, onSelect }} selected={places} />
          </div>
        )}
      </Card>
      {selected.length > 0 ? (
        <SelectionCard
          {...{ inventory, selected, places, part, leftOut, terms, isFromList, form, onSelect, onDone }}
          onPart={typed => setSelection(now => ({ ...now, part: typed }))}
          hasRun={(list?.otherDates ?? 0) > 0}
        />
      ) : (
        <Card
          title={text.list}
          className="overflow-hidden"
          aside={
            isManager && (
              <KeyedButton kind="quiet" size="small" keys="Alt+K" onPress={() => setShowsRules(true)}>
                {text.rules.title}
              </KeyedButton>
            )
          }
        >
          <div className="grid gap-2 px-4 py-2 empty:hidden">
            {outcome && (
              <Callout tone={outcome.isWhole === false ? 'warn' : 'ok'} title={outcome.what}>
                {outcome.next}
              </Callout>
            )}
            {outcome && <OpenOffers eventId={eventId} />}
            <FailureCallout state={state.status === 'failed' ? state : releasing.state} />
            {isManager && due.length > 0 && (
              <KeyedButton
                kind="primary"
                keys="Alt+R"
                busy={releasing.busy}
                onPress={() =>
                  confirmIfNeeded(releaseQuestion(eventId, due.length), () => releasing.run(rangesOf(due)))
                }
              >
                {text.releaseDue(due.length)}
              </KeyedButton>
            )}
            <ConfirmPrompt answers={text.answers} />
          </div>
          {list && (
            <HoldList {...{ inventory, list }} onSelect={hold => onSelect(hold, { isFromList: true })} />
          )}
        </Card>
      )}
    </div>
  )
}
