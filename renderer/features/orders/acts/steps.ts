import { navigate } from 'wouter/use-hash-location'
import { create } from 'zustand'
import { depositedMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { devicePayments, outcomes, useExchange } from '../../../sale/page-till'
import { useBaskets } from '../../../stores/baskets'
import { useSession } from '../../../stores/session'
import { terminal } from '../../../transport'
import { lendToCounter } from '../../../ui/order-origin'
import { useOpenedScans } from '../../../ui/scanner/opened'
import { ordersText } from '../../../ui/text/later'
import type { FormName } from '../rules/acts'
import { createSteps } from './step-store'

/** The action whose form is open, and its order. */
export const useOpenAct = create<{ orderId: string; name: FormName | undefined }>(() => ({
  orderId: '',
  name: undefined,
}))

/** The step runner for this page. */
export const steps = createSteps({ outcomes, storage: sessionStorage, address: () => location.hash })

// Do not show one cashier's payout instruction to the next cashier.
useSession.subscribe((now, before) => {
  const isOther =
    now.status === 'signed-in' && before.status === 'signed-in' && now.user.username !== before.user.username
  if (isOther) steps.clear()
})

// Also clear the instruction when the next ticket is scanned, even for the same order.
useOpenedScans.subscribe(() => steps.store.getState().is === 'done' && steps.clear())

// Do not repeat the outcome on the order's page if the counter's restart notice has already shown it.
useBaskets.subscribe((now, before) => {
  const last = steps.store.getState()
  if (last.is !== 'done' || location.hash.includes(last.step.orderId)) return
  if ([now, before].some(({ cutShort }) => cutShort.some(({ id }) => id === last.step.operationId)))
    steps.clear()
})

/** Describes a changed reservation's new total and the balance left after its deposit. */
export const costsNow = (order: Order, totalMinor: number): string =>
  ordersText.change.did(totalMinor, Math.max(0, totalMinor - depositedMinor(order)), order.currency)

/** Shows a change that the counter has just made to this reservation, in the same way as any other step. */
export function takeOverChange(order: Order): void {
  const { done } = useExchange.getState()
  const { orderId, status } = order
  if (done?.orderId !== orderId || done.reservedMinor === undefined || status !== 'reserved') return
  useExchange.setState({ done: undefined })
  const step = { orderId, operationId: '', did: costsNow(order, done.reservedMinor) }
  steps.store.setState({ is: 'done', step, order, checked: done.checked }, true)
}

/** Closes the form if its step succeeded. Otherwise the form stays open for a retry. */
export const leaveWhenDone = (onLeave: () => void) => () => {
  if (steps.store.getState().is === 'done') onLeave()
}

/** Runs a form's step, and closes the form if it succeeds. */
export function runAndLeave(onLeave: () => void, ...step: Parameters<typeof steps.run>): void {
  void steps.run(...step).then(leaveWhenDone(onLeave))
}

/** Passes an order awaiting a card payment to the counter, which controls the card terminal and handles its responses. */
export function askCard(): void {
  const step = steps.store.getState()
  if (step.is !== 'done' || step.order.status !== 'paying') return
  devicePayments.askWhenFree(step.order)
  steps.clear()
  lendToCounter(step.order.orderId)
  navigate('/counter')
}

/** Replaces a typed gift card code with its stored spelling. An unknown code is left unchanged, and the step is then refused. */
export async function withStoredCode<Way extends { method: string; code?: string }>(way: Way): Promise<Way> {
  const gift = way.code && (await terminal.codes.gift({ code: way.code }).catch(() => undefined))
  return gift ? { ...way, code: gift.code } : way
}
