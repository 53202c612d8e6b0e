import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { outboxPath } from '../../ui/paths'

export const feature: Feature = {
  pages: [
    {
      path: outboxPath,
      help: 'office/mail#check-the-outbox',
      entry: { place: 70, name: words => words.mailText.outbox.title },
      Component: loadedLater('OutboxPage', () => import('./outbox-page')),
    },
  ],
  parts: [
    {
      slot: 'settings',
      place: 70,
      needs: 'admin',
      Component: loadedLater('MailServerCard', () => import('./mail-server-card')),
    },
  ],
}
