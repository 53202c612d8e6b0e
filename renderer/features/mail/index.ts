import { type Feature, later } from '../../declared/feature'

export const feature: Feature = {
  pages: [
    {
      path: '/manage/outbox',
      help: 'office/mail',
      entry: { place: 70, name: words => words.mailText.outbox.title },
      Component: later('OutboxPage', () => import('./outbox-page')),
    },
  ],
  parts: [
    {
      slot: 'settings',
      place: 70,
      needs: 'admin',
      Component: later('MailServerCard', () => import('./mail-server-card')),
    },
  ],
}
