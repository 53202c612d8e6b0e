import { useState } from 'react'
import { useLocation } from 'wouter'
import { newId } from '#shared/base/ids'
import type { Event } from '#shared/events/event'
import { slugOf } from '#shared/events/event-details'
import type { Scheduled } from '#shared/events/make-events'
import { overlapsOf } from '#shared/events/schedule'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { useAction } from '../../../ui/use-action'
import type { EventDraft } from '../draft'
import { makeEvent } from '../steps'
import type { Overlap } from './overlap-question'
import { bookingOf, hasStart, type Kin, kinOf, kinWith } from './placing'

/** The request from the new event form, with a draft for each date. */
export interface CreationRequest {
  drafts: EventDraft[]
  /** Whether the drafts are performances of a production. If not, there is only one draft. */
  isProduction: boolean
  /** Create a new production even if one with the same name exists. */
  isApart: boolean
  status: 'draft' | 'on-sale'
  original: Event | undefined
  blocksOf: string | undefined
}

/** Creates an event, or the performances of a production. After a failure, a retry creates the remaining performances. */
export function useCreation(onMade: () => void) {
  const timeZone = useTimeZone()
  const [, navigate] = useLocation()
  /** The state kept across retries: the ids, and the draft that an earlier attempt may have saved for each start time. */
  const [tried] = useState(() => ({ operationId: newId(), id: '', drafts: new Map<string, EventDraft>() }))
  const [done, setDone] = useState<{ made: number; of: number }>()
  const [question, setQuestion] = useState<{ overlaps: Overlap[]; request: CreationRequest }>()

  const overlapsIn = (request: CreationRequest, schedule: readonly Scheduled[], kin: Kin) => {
    const wanted = request.drafts.flatMap(draft => bookingOf(draft, timeZone))
    const fresh = request.isProduction ? wanted.filter(one => !hasStart(kin, one)) : wanted
    return overlapsOf(
      fresh,
      schedule.filter(({ eventId }) => eventId !== tried.id),
    )
  }
  const make = async (key: string, sent: EventDraft, step: Parameters<typeof makeEvent>[1]) => {
    const first = tried.drafts.get(key) ?? sent
    tried.drafts.set(key, first)
    const eventId = await makeEvent(terminal.events, step, { first, sent }, timeZone)
    tried.drafts.set(key, sent)
    return eventId
  }
  const makePerformances = async ({ drafts, status, blocksOf }: CreationRequest, kin: Kin) => {
    const productionId = kin.productionId ?? tried.id
    await terminal.events.joinProduction({ productionId, eventIds: kin.loners })
    const eventIds: string[] = []
    for (const draft of drafts) {
      setDone({ made: eventIds.length, of: drafts.length })
      eventIds.push(await make(draft.details.start, draft, { productionId, status, blocksOf }))
    }
    return eventIds[0]
  }

  const action = useAction(async (request: CreationRequest, isAnswered: boolean) => {
    const {
      drafts: [first],
      status,
      blocksOf,
    } = request
    if (!first) return
    setQuestion(undefined)
    const { schedule } = await terminal.events.choices()
    const kin = request.isApart
      ? kinWith(tried.id || undefined, schedule)
      : kinOf(first, schedule, request.original)
    const overlaps = isAnswered ? [] : overlapsIn(request, schedule, kin)
    if (overlaps.length > 0) return setQuestion({ overlaps, request })
    tried.id ||= readableId(first.details.name)
    const eventId = request.isProduction
      ? await makePerformances(request, kin)
      : await make('', first, { operationId: tried.operationId, eventId: tried.id, status, blocksOf })
    navigate(`/manage/events/${eventId}`)
    onMade()
  })
  return {
    ...action,
    done,
    question,
    dismiss: () => setQuestion(undefined),
    /** Whether this form has sent a performance with this start. */
    hasSent: (start: string) => tried.drafts.has(start),
  }
}

/** A unique id that is human-readable in the keyspace and in URLs. */
function readableId(name: string): string {
  return `${slugOf(name).slice(0, 24).replace(/-+$/, '') || 'event'}-${newId().slice(-6)}`
}
