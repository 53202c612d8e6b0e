import { Refusal } from '#shared/contract/refusals'
import type { MailRow } from '#shared/mail/contract'
import type { GalleryState } from '../../gallery/state'

const at = '2026-11-20T17:00:00.000Z'
const order = { orderId: 'order', number: 'T01-000042' }
const row = (mailId: string, more: Partial<MailRow>): MailRow => ({
  about: order.orderId,
  mailId,
  kind: 'order',
  order,
  address: 'nora.keane@example.test',
  state: 'waiting',
  tries: 1,
  queuedAt: at,
  changedAt: at,
  ...more,
})
const messages = [
  row('a', { state: 'bounced', problem: { cause: 'returned', answer: '550 5.1.1' } }),
  row('b', { state: 'uncertain', problem: { cause: 'cut-off' } }),
  row('c', { problem: { cause: 'unreachable' }, nextTryAt: at }),
  row('d', { kind: 'news', order: undefined }),
]
const list = { hasServer: true, messages, count: messages.length }

export const states: Record<string, GalleryState> = {
  'counter/mail': {
    path: '/counter/:standing',
    answers: { 'mail.send': new Refusal('NO_MAIL_ADDRESS', {}) },
    keys: ['F1', 'F1', '1', '0', '0', 'Enter', 'Alt+m'],
    shows: ({ mailText }) => mailText.address,
  },
  'order/mail': {
    path: '/orders/:order',
    answers: { 'mail.ofOrder': list },
    shows: ({ mailText }) => mailText.bounced,
  },
  'outbox/stopped': {
    path: '/manage/outbox',
    answers: {
      'mail.outbox': { ...list, count: 304, stop: { cause: 'limit', answer: '550 5.4.5', tryAt: at } },
    },
    shows: ({ mailText }) => mailText.outbox.stopped,
  },
  'outbox/no-till': {
    path: '/cluster/health',
    answers: { 'mail.outbox': { ...list, stop: { cause: 'no-till' } } },
    shows: ({ mailText }) => mailText.outbox.stopped,
  },
  'outbox/full': {
    path: '/manage/outbox',
    answers: { 'mail.outbox': { ...list, hasServer: false, count: 120 } },
    shows: ({ mailText }) => mailText.outbox.noServer,
  },
}
