import { z } from 'zod'
import { capability, type Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import type { Routes } from '../../terminal/routes'
import type { Uses } from '../../terminal/uses'
import type { Cancelling, MailTimes } from '../cancelling'
import type { MailService } from '../mail'
import type { Orders } from '../orders'
import type { PrintService } from '../paper'
import { eventCauses } from './event-causes'
import { newsLetter, withInvoices } from './letter'
import { laterNewsMail, newsMail } from './news-mail'
import { createNotifier } from './notifier'
import { createNotifications, type Notifications } from './service'
import { getsSalesMail } from './stopping'

/** One email covers all of a customer's orders. Emails queued by a 0.10.0 till do not list the orders. */
const namedOrders = z.array(z.object({ orderIds: z.array(z.string()) })).catch([])

/** Provides the call list with the sending times of cancellation and postponement emails. */
const mailTimesBy =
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

export type { Notifications } from './service'
export { stopPath, stoppable } from './stop-token'
export { getsSalesMail } from './stopping'
export { languageOf } from './wording'

/** Lets people read and manage their notifications. */
export const notificationsCapability = capability({
  alsoIn: ['training'],
  start: (terminal: Terminal & { orders: Orders }) => ({ notifications: createNotifications(terminal) }),
  routes: ({ notifications, connection, replica }): Routes<'notifications'> => ({
    notifications: {
      inbox: ({ language }, signal, asker) => notifications.follow(asker().username, signal, language),
      markRead: ({ username }, { notificationIds }) => notifications.markRead(username, notificationIds),
      address: (_, _signal, asker) => ({ email: replica.state.staff.get(asker().username)?.email }),
      setAddress: notifications.setAddress,
      subscriptions: async ({ username }) => ({
        subscriptions: await notifications.subscriptionsOf(username),
        getsSales: await getsSalesMail(connection, username),
      }),
      subscribe: (_, request) => notifications.subscribe(request),
      unsubscribe: (_, request) => notifications.unsubscribe(request),
      unsubscribeAll: (_, { username }) => notifications.unsubscribeAll(username),
      setSalesMail: notifications.setSalesMail,
      readership: notifications.readership,
      writeToGuests: notifications.writeToGuests,
    },
  }),
})

const shutOutAt = (computer: Computer) => () => computer.home.nodeAgent?.state().house.shutOut

/** Detects and sends notifications. Training mode sends none. */
export const notifierCapability = capability({
  start(
    terminal: Terminal & {
      computer: Computer
      paper: PrintService
      mail: MailService
      cancelling: Cancelling
      notifications: Notifications
    },
  ) {
    terminal.notifications.askForShutOut(shutOutAt(terminal.computer))
    for (const { writer } of [newsMail, laterNewsMail])
      terminal.mail.addWriter(
        writer(async (queued, reader) => {
          const letter = await newsLetter(terminal, queued, reader)
          return letter && withInvoices(terminal.paper, letter)
        }),
      )
    terminal.mail.onUnsubscribe(terminal.notifications.stopByReply)
    terminal.cancelling.askForMailTimes(mailTimesBy(terminal))
    return {}
  },
  backgroundJobs: terminal => [createNotifier({ ...terminal, shutOut: shutOutAt(terminal.computer) })],
})
