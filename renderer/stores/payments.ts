import { useEffect } from 'react'
import { create } from 'zustand'
import type { PaymentsState } from '#shared/payments/contract'
import { terminal } from '../transport'
import { followStates } from './follow-states'

const useStore = create<{ now?: PaymentsState }>(() => ({}))
let readers = 0
let stop = () => {}

/** The state can hold a whole season's links, so all components share one subscription. */
function follow() {
  if (readers++ === 0)
    stop = followStates(
      signal => terminal.payments.state(undefined, { signal }),
      now => useStore.setState({ now }),
    )
  return () => {
    if (--readers > 0) return
    stop()
    useStore.setState({}, true)
  }
}

/** The venue's Stripe mode, payment links, queued refunds and alerts. Undefined until loaded, and if not wanted. */
export function usePayments(isWanted = true): PaymentsState | undefined {
  useEffect(() => (isWanted ? follow() : undefined), [isWanted])
  return useStore(({ now }) => (isWanted ? now : undefined))
}
