import { recordedAt } from '../../gallery/recording'
import type { State } from '../../gallery/state'

const told = (notificationId: string, title: string, text: string) => ({
  notificationId,
  at: recordedAt,
  title,
  text,
  isRead: false,
})

/** The terminal words notifications, so these are the same in every language of the gallery. */
const notifications = [
  told('paper', 'T02 hat kein Papier mehr', 'Der Drucker der Kasse T02 hat kein Papier mehr.'),
  told('offline', 'T03 ist nicht erreichbar', 'Kasse T03 ist seit 18:42 nicht erreichbar.'),
]

export const states: Record<string, State> = {
  'counter/notification': {
    path: '/counter/:seated',
    role: 'cashier',
    hasBasket: true,
    answers: { 'notifications.inbox': { notifications } },
    shows: () => 'T02 hat kein Papier mehr',
  },
}
