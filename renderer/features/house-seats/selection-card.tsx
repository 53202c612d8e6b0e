import type { Ref } from 'react'
import { navigate } from 'wouter/use-hash-location'
import { maySell, ruledKindOf, ruleOf, usualHoldRules } from '#shared/house-seats/rules'
import { type BlockTerms, type BlockWhy, blockedAtOnce, rangesOf, whyOf } from '#shared/selling/block'
import { mayCall } from '#shared/users/roles'
import { mostAtOnce } from '../../sale/rules/picks'
import type { AreaPlace } from '../../seat-map/occupancy/looks'
import type { PlannedInventory } from '../../stores/inventory'
import { useUser } from '../../stores/session'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { Kbd } from '../../ui/kbd'
import { KeyedButton } from '../../ui/keyed-button'
import { NumberField, typedCount } from '../../ui/number-field'
import { counterTaskPath } from '../../ui/paths'
import { basketText, mapText } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { usePageKeys } from '../../ui/use-page-keys'
import { HoldForm } from '../selling/house-seats/hold-form'
import { toldOfRun } from '../selling/house-seats/in-run'
import { sellBlocked } from '../selling/seat-map/blocked-seats'
import { enterEvent } from '../selling/seating/seat-keys'
import { AreaChoice } from './area-choice'
import { holdName } from './hold-name'
import { releaseQuestion } from './release-question'
import { placesInWords, ticketsFor } from './selection'

const text = laterText.houseSeatsText
const tries = createTryIds()

export interface HouseSeatOutcome {
  what: string
  next?: string
  isWhole?: boolean
}

interface SelectionCardProps {
  inventory: PlannedInventory
  selected: readonly AreaPlace[]
  /** The places that the shortcuts act on: the number given in `part`, or all of them. */
  places: readonly AreaPlace[]
  part: string
  onPart(typed: string): void
  onSelect(places: readonly AreaPlace[]): void
  /** Seats that the user typed but that are unavailable for this performance. */
  leftOut: readonly AreaPlace[]
  /** The terms of the holds at the time the places were selected. Empty for available places. */
  terms: readonly BlockWhy[]
  /** This card replaces the list, so it takes over the list's focus. */
  isFromList: boolean
  hasRun: boolean
  form: Ref<HTMLFormElement>
  onDone(outcome?: HouseSeatOutcome): void
}

/** The actions for the selected places. Available places can be held; held places can be sold, changed or released. */
export function SelectionCard({
  inventory,
  selected,
  places,
  part,
  onPart,
  onSelect,
  leftOut,
  terms,
  isFromList,
  hasRun,
  form,
  onDone,
}: SelectionCardProps) {
  const { event, holdRules: rules = usualHoldRules } = inventory
  const { eventId } = event
  const role = useUser()?.role
  const count = places.length
  const isManager = mayCall('manager', role) && count <= blockedAtOnce
  const [like] = terms
  const step = { eventId, ranges: rangesOf(places) }
  const isAll = count === selected.length
  const elsewhere = isAll && hasRun ? leftOut : []
  const inRun = { eventId, ranges: rangesOf([...places, ...elsewhere]) }
  const isWhole = isAll && isFromList
  usePageKeys({ Escape: () => onDone() }, { keepsFocus: true })

  const { state, busy, run } = useAction(async (act: () => Promise<HouseSeatOutcome>) => onDone(await act()))
  const heldAs = terms.map(holdName).join('; ')
  const askChange = (wanted: BlockTerms) =>
    !isFromList &&
    terms.some(why => ruledKindOf(why) !== wanted.kind) &&
    text.askChange(heldAs, holdName(whyOf(wanted)))
  const hold = (wanted: BlockTerms, isInRun: boolean) =>
    run(async () => {
      const request = { ...step, ...wanted }
      await (like
        ? tries.send(terminal.blocks.change, { releaseAt: null, ...request })
        : tries.send(terminal.blocks.block, request))
      const inRest = () =>
        like
          ? tries.send(terminal.holds.changeInRun, { ...wanted, ...inRun, like: [...terms], isWhole })
          : tries.send(terminal.holds.blockInRun, { ...wanted, ...inRun })
      const more = isInRun && (await toldOfRun(inRest(), count, like ? 'notHeld' : 'taken'))
      return { what: (like ? text.changed : text.held)(count), ...more }
    })
  const runQuestion = isWhole ? text.askReleaseHoldInRun : text.askReleaseInRun(count + elsewhere.length)
  const release = (isInRun: boolean) =>
    confirmIfNeeded(isInRun ? runQuestion : releaseQuestion(eventId, count), () =>
      run(async () => {
        await tries.send(terminal.blocks.unblock, step)
        const more =
          isInRun &&
          like &&
          (await toldOfRun(
            tries.send(terminal.holds.unblockInRun, { ...inRun, like, isWhole }),
            count,
            'notHeld',
          ))
        return { what: text.released(count), ...more }
      }),
    )
  const barred = terms.map(why => ruleOf(rules, why)).filter(rule => !maySell(rule, role))
  const tickets = count <= mostAtOnce && barred.length === 0 ? ticketsFor(inventory, places) : []
  function whyNotSold() {
    if (barred.some(rule => rule?.soldBy === 'nobody')) return text.notSold.nobody
    if (barred.length > 0) return text.notSold.manager
    return count > mostAtOnce ? text.notSold.tooMany(mostAtOnce) : text.notSold.noPrice
  }
  function sell() {
    // Start the sale here, so that the counter keeps the zone of these seats.
    enterEvent(eventId)
    sellBlocked(...tickets)
    navigate(counterTaskPath(eventId))
  }

  return (
    <Card
      title={text.selected(count)}
      aside={
        <Button kind="quiet" size="small" keys="Escape" onClick={() => onDone()}>
          {basketText.cancel}
        </Button>
      }
      className="min-h-0"
    >
      <div className="grid grid-cols-1 gap-2 overflow-y-auto px-4 py-3">
        <p className="text-ink-soft text-meta">{placesInWords(inventory, places)}</p>
        {like && <p className="text-label">{isFromList ? heldAs : text.heldAs(heldAs)}</p>}
        {elsewhere.length > 0 && (
          <p className="text-ink-soft text-meta">
            {(like ? text.alsoInHold : text.alsoInRun)(placesInWords(inventory, elsewhere))}
          </p>
        )}
        {count > blockedAtOnce && <Callout tone="warn" title={text.tooMany(blockedAtOnce)} />}
        {like && <AreaChoice {...{ inventory, selected, onSelect }} />}
        {like && selected.length > 1 && (
          <NumberField
            label={text.howMany}
            autoFocus={isFromList}
            placeholder={String(selected.length)}
            value={part}
            error={part.trim() && typedCount(part) !== count ? text.numberUpTo(selected.length) : undefined}
            onValue={onPart}
          />
        )}
        {like && (
          <div className="flex flex-wrap gap-1.5">
            {tickets.length === count && (
              <KeyedButton size="small" keys="Alt+B" onPress={sell}>
                {mapText.blocked.sell}
              </KeyedButton>
            )}
            {isManager && (
              <KeyedButton size="small" keys="Alt+R" busy={busy} onPress={() => release(false)}>
                {text.release}
              </KeyedButton>
            )}
            {isManager && hasRun && terms.length === 1 && (
              <KeyedButton size="small" keys="Alt+G" busy={busy} onPress={() => release(true)}>
                {text.releaseInRun}
              </KeyedButton>
            )}
          </div>
        )}
        {like && tickets.length !== count && <p className="text-ink-soft text-meta">{whyNotSold()}</p>}
        <ConfirmPrompt answers={text.answers} />
        <FailureCallout state={state} />
        {isManager && (
          <>
            <p className="flex items-center justify-between text-label">
              {like ? text.form.change : text.form.title} <Kbd>Ctrl+H</Kbd>
            </p>
            <HoldForm
              key={JSON.stringify(like)}
              ref={form}
              {...{ rules, event, busy }}
              before={like}
              hasFocus={false}
              onHold={(wanted, isInRun) => confirmIfNeeded(askChange(wanted), () => hold(wanted, isInRun))}
            />
          </>
        )}
        {!mayCall('manager', role) && <p className="text-ink-soft text-meta">{text.forManagers}</p>}
      </div>
    </Card>
  )
}
