import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { outboxPath } from '../../ui/paths'

export const feature: Feature = {
  pages: [
    {
      path: outboxPath,
      help: 'office/email#check-the-outbox',
      entry: { place: 100, group: 'settings', also: 'outbox', name: words => words.mailText.outbox.title },
      Component: loadedLater('OutboxPage', () => import('./outbox-page')),
    },
  ],
  settings: [
    {
      page: 'mail',
      place: 70,
      needs: 'admin',
      also: 'mailServer',
      words: words => words.mailText.server,
      Component: loadedLater('MailServerCard', () => import('./mail-server-card')),
    },
    {
      page: 'mail',
      place: 71,
      needs: 'admin',
      also: 'mailLinks',
      words: words => words.mailText.links,
      Component: loadedLater('LinksCard', () => import('./links-card')),
    },
  ],
}
