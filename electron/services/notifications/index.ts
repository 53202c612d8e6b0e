import { capability, type Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import type { Routes } from '../../terminal/routes'
import type { Mail } from '../mail'
import type { Paper } from '../paper'
import { newsWriter } from './letter'
import { createNotifier } from './notifier'
import { createNotifications, type Notifications } from './service'

export type { Notifications } from './service'

/** What people do with their notifications. */
export const notificationsCapability = capability({
  alsoIn: ['training'],
  start: (terminal: Terminal) => ({ notifications: createNotifications(terminal) }),
  routes: ({ notifications, replica }): Routes<'notifications'> => ({
    notifications: {
      inbox: ({ language }, signal, asker) => notifications.follow(asker().username, signal, language),
      markRead: ({ username }, { notificationIds }) => notifications.markRead(username, notificationIds),
      address: (_, _signal, asker) => ({ email: replica.state.staff.get(asker().username)?.email }),
      setAddress: notifications.setAddress,
      subscriptions: async ({ username }) => ({
        subscriptions: await notifications.subscriptionsOf(username),
      }),
      subscribe: (_, wish) => notifications.subscribe(wish),
      unsubscribe: (_, wish) => notifications.unsubscribe(wish),
    },
  }),
})

const shutOutAt = (computer: Computer) => () => computer.home.keeper?.state().house.shutOut

/** Finds what people are to be told. A training tells nobody. */
export const notifierCapability = capability({
  start(terminal: Terminal & { computer: Computer; paper: Paper; mail: Mail; notifications: Notifications }) {
    terminal.notifications.askForShutOut(shutOutAt(terminal.computer))
    terminal.mail.addWriter(newsWriter(terminal))
    return {}
  },
  duties: terminal => [createNotifier({ ...terminal, shutOut: shutOutAt(terminal.computer) })],
})
