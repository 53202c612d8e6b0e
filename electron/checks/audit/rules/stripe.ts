import { coded } from '#shared/languages/coded'
import type { Facts } from '../reading/facts'
import { sumOf } from '../reading/sums'
import type { AuditRule } from '../rule'

const keysOf = (rows: readonly { key: string }[]) => [...new Set(rows.map(({ key }) => key))]

const stripePayment: AuditRule<Facts> = {
  name: 'stripe-payment',
  *findings({ intents }) {
    for (const [intentId, { payments }] of intents)
      if (payments.length > 1)
        yield { keys: keysOf(payments), detail: coded.finding.intentUsedOften(intentId, payments.length) }
  },
}

/** After a rebooking, the refunds to one payment can be spread over several orders. */
const stripeRefunds: AuditRule<Facts> = {
  name: 'stripe-refunds',
  *findings({ intents }) {
    for (const { payments, refunds } of intents.values()) {
      const backMinor = sumOf(refunds.filter(({ hasFailed }) => !hasFailed))
      if (backMinor > sumOf(payments))
        yield {
          keys: keysOf([...refunds, ...payments]),
          detail: coded.finding.returnedTooMuch(backMinor, sumOf(payments)),
        }
    }
  },
}

/** A refund that has failed may be queued, because a restore can bring its entry back. */
const queuedRefund: AuditRule<Facts> = {
  name: 'queued-refund',
  *findings({ intents, queuedRefunds }) {
    for (const { key, orderKey, refundId, intentId, amountMinor } of queuedRefunds) {
      const own = intents
        .get(intentId)
        ?.refunds.find(one => one.key === orderKey && one.refundId === refundId)
      if (!own?.isPaid || own.amountMinor !== amountMinor)
        yield { keys: [key, orderKey], detail: coded.finding.refundUnrecorded(amountMinor, intentId) }
    }
  },
}

export const stripeRules = [stripePayment, stripeRefunds, queuedRefund]
