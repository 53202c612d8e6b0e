import { Bell } from 'lucide-react'
import { type Feature, later } from '../../declared/feature'
import { trainingId } from '../../transport/training-memory'
import { toggleOverlay } from '../../ui/overlay'
import { appText } from '../../ui/text'

export const feature: Feature = {
  parts: [
    {
      slot: 'strips',
      place: 10,
      needs: 'cashier',
      useIsShown: () => !trainingId,
      Component: later('NotificationLine', () => import('./notification-line')),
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
      Component: later('NotificationsDialog', () => import('./notifications-dialog')),
    },
  ],
}
