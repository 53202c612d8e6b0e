import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { PaymentsState } from '#shared/payments/contract'
import { keyspace } from '../../data/keyspace'
import { keptOf, settingOf, toldState } from '../../data/replica'
import { keyHolders, stripeModeOf } from '../stripe'
import { doneOf } from './batches'
import type { PaymentParts } from './parts'

const { paymentRequest, queuedRefund, paymentAlert, refundBatch, config } = keyspace
const shown = [paymentRequest, queuedRefund, paymentAlert, refundBatch, config.stripe]
/** A batch changes the state many times a second. */
const pauseMs = 100

function stateOf({ replica, stripe }: PaymentParts): PaymentsState {
  const { state } = replica
  const mode = stripeModeOf(state)
  const { trouble } = settingOf(state, 'stripeStatus') ?? {}
  const hasKey = stripe.hasKey()
  return {
    mode,
    hasKey,
    trouble: mode && (hasKey || keyHolders(state).length > 0 ? trouble : 'no-key'),
    links: [...keptOf(state, paymentRequest).values()].filter(({ checkout }) => !checkout),
    refunds: [...keptOf(state, queuedRefund).values()],
    alerts: [...keptOf(state, paymentAlert).values()].filter(({ dismissed }) => !dismissed),
    batches: [...keptOf(state, refundBatch).values()].map(batch => ({
      eventId: batch.eventId,
      done: doneOf(state, batch),
      total: batch.orderIds.length,
    })),
  }
}

/** Sends the whole state at once, and again whenever it changes. */
export async function* followState(parts: PaymentParts, signal: AbortSignal | undefined) {
  const changes = toldState(0)
  const stop = parts.replica.onChange(({ anew, kinds, presences }) => {
    if (anew || presences.size > 0 || shown.some(({ name }) => kinds.has(name)))
      changes.set(changes.state() + 1)
  })
  let last: PaymentsState | undefined
  try {
    while (!signal?.aborted) {
      const seen = changes.state()
      const now = stateOf(parts)
      if (!isDeepStrictEqual(now, last)) yield now
      last = now
      await changes.changed(seen, signal)
      await sleep(pauseMs)
    }
  } finally {
    stop()
  }
}
