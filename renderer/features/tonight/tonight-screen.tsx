import { useLayoutEffect } from 'react'
import { Redirect, useRoute } from 'wouter'
import { mayCall } from '#shared/users/roles'
import { inOrder } from '../../declared/feature'
import { useDeclared } from '../../declared/features'
import { useEvent, useEvents } from '../../stores/events'
import { useUser } from '../../stores/session'
import { chosenTonight, decodedPart } from '../../ui/paths'
import { DayOverview } from './day-overview'
import { useLastShown } from './last-shown'
import { TopicPage } from './topic-page'

/** Shows a day's performances, and the pages that capabilities have declared for each performance. */
export function TonightScreen() {
  const [, params] = useRoute<{ eventId: string; topic?: string }>('/tonight/:eventId/:topic?/*?')
  const event = useEvent(params ? decodedPart(params.eventId) : undefined)
  const isKnown = useEvents(({ known }) => known)
  const role = useUser()?.role
  const topics = inOrder(useDeclared('evening')).filter(({ needs }) => mayCall(needs, role))
  const eventId = event?.eventId
  useLayoutEffect(() => {
    if (eventId) useLastShown.setState({ eventId })
  }, [eventId])
  if (!isKnown) return null
  if (params && !event && params.eventId !== chosenTonight) return <Redirect to="/tonight" replace />
  const topic = topics.find(({ path }) => path === params?.topic)
  return (
    <div className="grid h-full grid-cols-1 grid-rows-1 print:block print:h-auto">
      {event && topic ? (
        <TopicPage event={event} topic={topic} topics={topics} />
      ) : (
        <DayOverview chosen={event} wanted={topic} topics={topics} />
      )}
    </div>
  )
}
