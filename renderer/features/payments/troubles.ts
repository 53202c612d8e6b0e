import type { PaymentsState } from '#shared/payments/contract'
import { refusalText } from '../../ui/text'
import { stripeText } from '../../ui/text/later'

const text = stripeText.troubles

/** What is holding up Stripe payments and refunds. Empty when all is well. */
export function paymentTroubles(payments: PaymentsState | undefined) {
  const { trouble: why, refunds = [] } = payments ?? {}
  const unfunded = refunds.filter(({ waitsFor }) => waitsFor === 'funds').length
  const troubles: { is: 'stripe' | 'stripe-funds'; says: string; next: string }[] = []
  if (why) {
    const { what, next } = why === 'no-key' ? text.noKey : refusalText.STRIPE_FAILED({ why })
    troubles.push({ is: 'stripe', says: what, next: `${text.delayed} ${next}` })
  }
  if (unfunded > 0)
    troubles.push({ is: 'stripe-funds', says: text.unfunded(unfunded), next: text.unfundedNext })
  return troubles
}
