import { Refusal } from '#shared/contract/refusals'
import type { PaymentsState } from '#shared/payments/contract'
import { paymentAlert } from '#shared/payments/payments'
import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { stripePath } from '../../ui/paths'
import { exampleAmount, paymentsWith } from './examples'

const intentId = 'pi_3QfK2mLkdIwHu7ix0a9bXyZc'
const alerts = paymentAlert.shape.kind.options.map(kind => ({
  ...exampleAmount,
  intentId,
  kind,
  ...(kind === 'disputed' && { respondBy: '2026-03-20T22:59:00.000Z' }),
  ...(kind === 'refund-failed' && { reason: 'expired_or_canceled_card' }),
}))
const troubled = paymentsWith({
  trouble: 'no-key',
  refunds: [{ ...exampleAmount, intentId, refundId: 'refund', waitsFor: 'funds', terminalId: 'T01' }],
})

/** The recorded order as a reservation. With a `mode`, it has a link. */
const reservation = (mode?: PaymentsState['mode']) => ({
  path: '/orders/:order',
  change({ answers }: Recording) {
    const { order } = answers['orders.view'].value
    Object.assign(order, { status: 'reserved', payments: [], reservedUntil: '2026-03-13T18:00:00.000Z' })
    const link = {
      requestId: 'request',
      stripeId: 'plink_1',
      url: 'https://pay.example/1',
      terminalId: 'T01',
    }
    const links = [{ ...exampleAmount, ...link, orderId: order.orderId }]
    Object.assign(answers, paymentsWith(mode ? { mode, links } : {}))
  },
})
const refusing = (refusal: Refusal) => ({ answers: { 'payments.emailLink': refusal }, keys: ['Ctrl+y'] })

export const states: Record<string, GalleryState> = {
  'payment-link/full': {
    ...reservation('simulation'),
    answers: { 'mail.ofOrder': { hasServer: false, messages: [], count: 0 } },
    shows: ({ stripeText }) => stripeText.link.noServer,
  },
  'payment-link/empty': {
    ...reservation(),
    ...refusing(new Refusal('NO_MAIL_ADDRESS', {})),
    shows: ({ mailText }) => mailText.cancel,
  },
  'payment-link/failing': {
    ...reservation(),
    ...refusing(new Refusal('STRIPE_FAILED', { why: 'unreachable' })),
    shows: ({ refusalText }) => refusalText.STRIPE_FAILED({ why: 'unreachable' }).what,
  },
  'payment-alerts/full': {
    path: stripePath,
    answers: paymentsWith({ alerts }),
    shows: ({ stripeText }) => stripeText.alerts.notScanned,
  },
  'payment-alerts/counter': {
    path: '/counter/:seated',
    answers: paymentsWith({ alerts }),
    shows: ({ stripeText }) => stripeText.alerts.view,
  },
  'payment-alerts/health': {
    path: '/cluster/health',
    answers: troubled,
    shows: ({ stripeText }) => stripeText.troubles.unfundedNext,
  },
}
