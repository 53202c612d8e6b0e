import { z } from 'zod'
import { id } from '#shared/base/ids'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import type { Uses } from '../../terminal/uses'
import { dayAt } from '../../terminal/venue-day'
import { type MailTemplate, mailKind } from '../mail'
import { getsSalesMail, stoppable } from '../notifications'
import { copyIsCurrent } from '../reports'
import { type FiguresOptions, withSales } from './figures'
import { letterOf } from './letter'
import { currentOn, pagesDue } from './pages-due'
import { eventsOf, presenterOf } from './right'

const promoterPage = mailKind('organiser-page', z.object({ day: z.iso.date(), eventId: id.optional() }))

/** Queues the promoters' emails. Every till does this, and the outbox discards duplicates. */
export interface PromoterPages extends BackgroundJob {
  /** Only the till that sends a report reads its figures, so only that till opens its reporting copy. */
  writer: MailTemplate
}

export function keepPromoterPages(
  options: FiguresOptions & Uses<'connection' | 'clock' | 'log'>,
): PromoterPages {
  const { connection, replica, clock } = options
  const closing = new AbortController()
  /** The due reports that this till has already confirmed to be in the outbox. */
  let queued = new Set<string>()

  async function work(): Promise<void> {
    const { state } = replica
    const nowMs = clock.now()
    const at = new Date(nowMs).toISOString()
    const due = new Set<string>()
    for (const { username, email, presenter } of state.organisers.values()) {
      const pages = email ? pagesDue(eventsOf(state, presenter), nowMs, atMs => dayAt(state, atMs)) : []
      for (const { goodForMs, ...page } of pages) {
        const name = `${page.mailId} ${username}`
        due.add(name)
        if (queued.has(name) || !(await getsSalesMail(connection, username))) continue
        const notAfter = new Date(nowMs + goodForMs).toISOString()
        const success = [promoterPage.queue({ ...page, to: { username }, at, notAfter, neededBy: notAfter })]
        await connection.txn({ compare: [], success })
      }
    }
    queued = due
  }

  const onClose = () => closing.abort()
  return {
    ...backgroundJob(options, {
      name: 'organiser-pages',
      does: 'queue a promoter’s page',
      everyMs: 60_000,
      work,
      onClose,
    }),
    writer: promoterPage.writer(async ({ day, eventId }, reader) => {
      const { username } = reader
      const presenter =
        username && (await getsSalesMail(connection, username)) && (await presenterOf(connection, username))
      if (!presenter) return undefined
      const own = eventsOf(replica.state, presenter)
      const events = eventId ? own.filter(event => event.eventId === eventId) : currentOn(own, day)
      if (events.length === 0) return undefined
      await copyIsCurrent(options, closing.signal)
      const figures = await withSales(options, events, day)
      const page = { presenter, day, events: figures, isAfterPerformance: eventId !== undefined }
      return { ...letterOf(page, reader), ...(await stoppable(options, 'sales', reader)) }
    }),
  }
}
