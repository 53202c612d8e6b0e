import { z } from 'zod'
import type { Uses } from '../../terminal/uses'
import type { MailTimes } from '../cancelling'
import type { MailService } from '../mail'
import { eventCauses } from './event-causes'

/** One email covers all of a customer's orders. Emails queued by a 0.10.0 till do not list them. */
const namedOrders = z.array(z.object({ orderIds: z.array(z.string()) })).catch([])

/** Provides the call list with the sending times of cancellation and postponement emails. */
export const mailTimesBy =
  ({ mail, replica, clock }: Uses<'replica' | 'clock'> & { mail: MailService }): MailTimes =>
  async (event, orders) => {
    const times = new Map<string, number>()
    const inventory = replica.state.inventories.get(event.eventId)
    const is = event.cancellation ? 'cancelled' : event.postponement && 'rescheduled'
    const causeId = inventory && eventCauses(inventory, clock.now()).find(({ news }) => news.is === is)?.id
    if (!causeId || orders.length === 0) return times
    const abouts = new Set(orders.flatMap(({ orderId, buyer }) => [orderId, buyer ?? orderId]))
    for (const { message, goesOutMs } of await mail.outlook([...abouts])) {
      if (message.mailId !== causeId) continue
      for (const orderId of namedOrders.parse(message.data).flatMap(({ orderIds }) => orderIds))
        times.set(orderId, Math.min(goesOutMs, times.get(orderId) ?? goesOutMs))
    }
    return times
  }
