import { Bell } from 'lucide-react'
import type { Feature } from '../../declared/feature'
import { trainingId } from '../../transport/training-memory'
import { loadedLater } from '../../ui/loaded-later'
import { toggleOverlay } from '../../ui/overlay'
import { appText } from '../../ui/text'

export const feature: Feature = {
  parts: [
    {
      slot: 'strips',
      place: 10,
      needs: 'cashier',
      useIsShown: () => !trainingId,
      Component: loadedLater('NotificationLine', () => import('./notification-line')),
    },
  ],
  pages: [
    {
      path: '/manage/events/write/:eventId',
      help: 'office/notifications',
      Component: loadedLater('CircularPage', () => import('./circular-page')),
    },
  ],
  menu: [
    {
      place: 10,
      needs: 'cashier',
      label: appText.notifications.title,
      Icon: Bell,
      choose: () => toggleOverlay('notifications'),
    },
  ],
  dialogs: [
    {
      name: 'notifications',
      Component: loadedLater('NotificationsDialog', () => import('./notifications-dialog')),
    },
  ],
}
