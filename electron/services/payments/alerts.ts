import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import type { PaymentAlert } from '#shared/payments/payments'
import type { Op } from '../../cluster/etcd/model'
import { absent, put, remove } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { editRecord, found } from '../../terminal/edit-record'
import type { PaymentParts } from './parts'

const { paymentAlert } = keyspace
type NewAlert = Pick<
  PaymentAlert,
  'intentId' | 'kind' | 'orderId' | 'number' | 'amountMinor' | 'currency' | 'reason' | 'respondBy'
>

/** Shows an alert, even if a manager has dismissed an earlier one of its kind for the same payment. */
export const raising = ({ clock }: PaymentParts, alert: NewAlert): Op =>
  put(paymentAlert.key(alert.intentId, alert.kind), paymentAlert.encode({ ...alert, at: instantOf(clock) }))

export const withdrawing = (intentId: string, kind: PaymentAlert['kind']): Op =>
  remove(paymentAlert.key(intentId, kind))

/** For a finding that no step records, and that is therefore made again whenever the payment is checked. */
export async function raiseOnce(parts: PaymentParts, alert: NewAlert): Promise<void> {
  const compare = [absent(paymentAlert.key(alert.intentId, alert.kind))]
  await parts.connection.txn({ compare, success: [raising(parts, alert)] })
}

export const dismissing =
  (parts: PaymentParts): Service<'payments', 'dismiss'>['dismiss'] =>
  async (by, { intentId, kind }) => {
    const edit = { kind: paymentAlert, key: paymentAlert.key(intentId, kind), by, what: coded.thing.stripe() }
    await editRecord(parts, edit, now => {
      const alert = found(now, 'record', intentId)
      if (alert.dismissed) return { value: alert }
      const value = { ...alert, dismissed: { by: by.username, at: instantOf(parts.clock) } }
      return { value, action: 'payment-alert-dismissed', detail: { number: alert.number, kind } }
    })
  }
