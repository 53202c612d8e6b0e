import { useEffect, useState } from 'react'
import { Link, useLocation } from 'wouter'
import type { Inventory } from '#shared/events/contract'
import { detailsOf } from '#shared/events/event-details'
import type { EventChoices } from '#shared/events/make-events'
import { productionOf } from '#shared/events/production-of'
import { countSlots, slotState } from '#shared/selling/occupancy'
import { type PlannedInventory, showInventory, useInventory } from '../../stores/inventory'
import { useTimeZone } from '../../stores/terminal'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { dayAndTime, venueNow } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { useHelpTopic } from '../../ui/help-topic'
import { Page } from '../../ui/page'
import { productionPath } from '../../ui/paths'
import { eventsText, laterText, productionText } from '../../ui/text/later'
import { BackLink } from '../settings/parts/back-link'
import { SaveBar } from '../settings/parts/save-bar'
import { draftOf, saysTheSame } from './draft'
import { EventForm } from './event-form'
import { HoldersCard } from './holders-card'
import { MoveLink, NewerPlanCallout } from './move-link'
import { planIn } from './on-plan'
import { closesLate, startProblem } from './problems'
import { OverlapQuestion } from './production/overlap-question'
import { ProductionCard } from './production/production-card'
import { stillToCome } from './production/reach'
import { ReachFields } from './production/reach-fields'
import { SaleCard } from './sale-card'
import { hasBuyers, totalsOf } from './totals'
import { useChoices } from './use-choices'
import { usePostponing } from './use-postponing'
import { useSaving } from './use-saving'

const text = eventsText

/** The live page for one event, with its form and sales. */
export function EventPage({ eventId }: { eventId: string }) {
  useHelpTopic('office/events#change-an-event-or-a-production')
  const inventory = useInventory()
  useEffect(() => showInventory(eventId), [eventId])
  const shown =
    inventory.status === 'shown' && inventory.eventId === eventId ? inventory.inventory : undefined
  const { choices, state, again } = useChoices(JSON.stringify(shown?.event.plan))
  const timeZone = useTimeZone()
  const [, navigate] = useLocation()
  const when = shown && dayAndTime(shown.event.start, venueNow(), timeZone)
  const plan = choices && planIn(choices, shown?.event.plan)
  const where = plan ? text.plan.name(plan.hallName, plan.layoutName, plan.version) : shown?.event.location
  return (
    <Page
      title={shown?.event.name ?? text.title}
      // The name is not enough: the same play runs on many evenings.
      intro={shown ? `${when} · ${where}` : ''}
      before={<BackLink href="/manage/events" label={text.back} />}
      actions={
        shown && (
          <Button onClick={() => navigate(productionPath(productionOf(shown.event)))}>
            {productionText.card.page}
          </Button>
        )
      }
    >
      <FailureCallout state={state} />
      {inventory.status === 'not-found' && <Callout tone="warn" title={text.notFound} />}
      {shown && choices && <LiveEvent key={eventId} inventory={shown} choices={choices} reload={again} />}
    </Page>
  )
}

function LiveEvent({
  inventory,
  choices,
  reload,
}: {
  inventory: PlannedInventory
  choices: EventChoices
  reload(): void
}) {
  const timeZone = useTimeZone()
  const { event } = inventory
  const now = draftOf(inventory, timeZone)
  const others = stillToCome(event, choices.schedule, venueNow()).filter(one => one.eventId !== event.eventId)
  const { action, edited, edit, reach, setReach, lacking, changesIn, overlaps, saved } = useSaving(
    event,
    others,
    reload,
  )
  // The ticket holders stay listed after a new start time is saved, because they still have to be notified.
  const [firstStart] = useState(now.details.start)
  // Until it is edited, the form shows the event's live values.
  const draft = edited?.wanted ?? now
  const totals = totalsOf(inventory)
  const standing = {
    start: now.details.start,
    areas: now.areas,
    claimed: claimedOf(inventory),
    hasBuyers: hasBuyers(totals),
    closesLate: closesLate(now.details, timeZone),
  }
  const { start } = draft.details
  const isPostponed = start !== firstStart && !startProblem(start, standing, venueNow(), timeZone)
  const [isAsked, setAsked] = useState(false)
  const showsHolders = isPostponed || isAsked
  const withTimesMoved = usePostponing(draft)
  const isDirty = edited !== undefined && !saysTheSame(edited.seen, edited.wanted)
  const isCancelled = event.status === 'cancelled'
  // After a failed save, the event may differ simply because some of the changes were applied.
  const isMeanwhile = isDirty && action.state.status === 'idle' && !saysTheSame(edited.seen, now)

  return (
    <EventForm
      {...{ draft, choices, standing }}
      notice={!isCancelled && <NewerPlanCallout {...{ event, choices }} />}
      aboutPlan={!isCancelled && <MoveLink {...{ event, choices }} />}
      made={new Set(inventory.ticketTypes.map(({ type }) => type))}
      onDraft={wanted =>
        edit({ seen: now, stored: detailsOf(event), ...edited, wanted: withTimesMoved(wanted) })
      }
      onSend={() => void action.run(false)}
      locked={isCancelled}
      aside={
        <div className="sticky top-0 grid grid-cols-1 gap-3">
          {showsHolders && <HoldersCard eventId={event.eventId} isPostponed={isPostponed} />}
          {!showsHolders && totals.sold + totals.reserved > 0 && (
            <Button onClick={() => setAsked(true)}>{text.holders.all}</Button>
          )}
          <SaleCard inventory={inventory} />
          {Date.parse(event.start) < venueNow() && (
            <Link
              href={`/manage/blanks/${encodeURIComponent(event.eventId)}`}
              className="text-accent underline"
            >
              {laterText.packsText.blanks.title}
            </Link>
          )}
          {others.length > 0 && <ProductionCard {...{ event, others }} />}
        </div>
      }
      bar={
        <SaveBar
          label={text.bar.label}
          state={action.state}
          says={
            action.busy ? productionText.bar.saving : barSays({ isCancelled, isMeanwhile, isDirty, saved })
          }
          above={
            isDirty && (
              <>
                {others.length > 0 && (
                  <ReachFields
                    {...{ event, others, lacking, reach }}
                    changes={changesIn(edited)}
                    onReach={setReach}
                  />
                )}
                {overlaps.length > 0 && (
                  <OverlapQuestion overlaps={overlaps} onBack={() => edit(edited)}>
                    <Button size="small" onClick={() => void action.run(true)}>
                      {productionText.overlap.save}
                    </Button>
                  </OverlapQuestion>
                )}
              </>
            )
          }
        >
          <Button disabled={!isDirty || action.busy} onClick={() => edit(undefined)}>
            {text.bar.discard}
          </Button>
          <Button type="submit" kind="primary" disabled={!isDirty} busy={action.busy}>
            {text.bar.save}
          </Button>
        </SaveBar>
      }
    />
  )
}

/** The form's state, as a sentence. */
function barSays(form: {
  isCancelled: boolean
  isMeanwhile: boolean
  isDirty: boolean
  saved: { skipped: number } | undefined
}): string {
  const { bar } = text
  if (form.isCancelled) return bar.cancelled
  if (form.isMeanwhile) return `${bar.meanwhile} ${bar.theirs}`
  if (form.isDirty) return bar.dirty
  if (form.saved?.skipped) return productionText.bar.skipped(form.saved.skipped)
  return form.saved ? bar.saved : bar.clean
}

/** The number of claimed places in each area, not counting withdrawn slots. */
function claimedOf({ areas }: Inventory): Map<string, number> {
  return new Map(
    areas.map(({ area, states }) => {
      const withdrawn = area.kind === 'general-admission' ? (area.withdrawn ?? []) : []
      const blocked = withdrawn.filter(slot => states[slot] === slotState.blocked).length
      const claimed = [slotState.held, slotState.reserved, slotState.sold, slotState.blocked]
      return [area.areaId, claimed.reduce((sum, state) => sum + countSlots(states, state), 0) - blocked]
    }),
  )
}
