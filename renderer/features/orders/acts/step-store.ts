import { create } from 'zustand'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { lacksShift, type Outcomes, type StepEnd } from '../../../sale/outcomes'
import { askForShift } from '../../../stores/drawers'

/**
 * A step on an order, from the button press until its outcome is certain. `did` is the message shown once it is done,
 * and `next` tells the cashier what to do with the money.
 */
export interface CompletedOrderStep {
  orderId: string
  operationId: string
  did: string
  next?: string | undefined
  changeMinor?: number | undefined
}

/** The state of the page's step. While it is `sending`, the outcome is unknown; `refused` and `not-done` are final. */
export type StepState =
  | { is: 'none' }
  | { is: 'sending'; step: CompletedOrderStep }
  | { is: 'refused'; step: CompletedOrderStep; failure: unknown }
  | { is: 'done'; step: CompletedOrderStep; order: Order; checked: boolean }
  | { is: 'not-done'; step: CompletedOrderStep }

/**
 * The order with a completed step applied. The page's copy may not include the step yet, or may have a newer card payment
 * status.
 */
export const orderAfter = ({ step, order }: Extract<StepState, { is: 'done' }>, onPage: Order): Order =>
  onPage.operations.includes(step.operationId) ? onPage : order

export interface StepsOptions {
  /** Keeps a pending step across a page reload. */
  storage: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>
  outcomes: Outcomes
  /** The URL of the current screen. */
  address(): string
}

const storageName = 'ticketcd.order-step'

/**
 * Runs steps on orders, one at a time. If a response is lost, it polls `orders.settleStep` until the outcome is known,
 * even across a reload. A step is reported as not done only when it can no longer take effect.
 */
export function createSteps({ storage, outcomes, address }: StepsOptions) {
  const store = create<StepState>(() => pendingIn(storage))
  /** The id is generated when an action starts, and reused for every retry until the action ends. */
  let drawn: { what: string; operationId: string } | undefined

  const end = (state: StepState) => {
    storage.removeItem(storageName)
    if (state.is !== 'refused') drawn = undefined
    store.setState(state, true)
  }

  function ended(step: CompletedOrderStep, certain: StepEnd) {
    if (certain.how === 'done') end({ is: 'done', step, order: certain.order, checked: certain.wasLost })
    else if (certain.refused === undefined) end({ is: 'not-done', step })
    else end({ is: 'refused', step, failure: certain.refused })
  }

  const steps = {
    store,
    /**
     * If a cash step needs an open shift, prompts for one and retries, unless the cashier has left the screen.
     * @param what the order and the action, which stay the same on a retry. If `next` is a function, it is called after
     * the response arrives
     * @param send calls the terminal with the step's id
     */
    async run(
      what: Pick<CompletedOrderStep, 'orderId' | 'did' | 'changeMinor'> & {
        act: string
        next?: CompletedOrderStep['next'] | (() => CompletedOrderStep['next'])
      },
      send: (ids: { orderId: string; operationId: string }) => Promise<Order>,
    ): Promise<void> {
      const { orderId, act, did, changeMinor, next } = what
      const before = store.getState()
      if (before.is === 'sending') return
      if (drawn?.what !== `${orderId} ${act}`) drawn = { what: `${orderId} ${act}`, operationId: newId() }
      const said = typeof next === 'function' ? {} : { next }
      const step: CompletedOrderStep = {
        orderId,
        operationId: drawn.operationId,
        did,
        ...said,
        ...(changeMinor && { changeMinor }),
      }
      storage.setItem(storageName, JSON.stringify(step))
      store.setState({ is: 'sending', step }, true)
      const sentFrom = address()
      const certain = await outcomes.ofStep(
        step,
        () => send({ orderId, operationId: step.operationId }),
        true,
      )
      const isAnswered = certain.how === 'done' && !certain.wasLost
      ended(isAnswered && typeof next === 'function' ? { ...step, next: next() } : step, certain)
      if (lacksShift(certain) && address() === sentFrom && (await askForShift())) await steps.run(what, send)
    },
    /** Resumes a check that was interrupted by a page reload. */
    async resume() {
      const state = store.getState()
      if (state.is === 'sending' && !outcomes.isFollowed(state.step.operationId))
        ended(state.step, await outcomes.ofStep(state.step, undefined, true))
    },
    /** Dismisses the outcome once it has been read. */
    clear() {
      const { is } = store.getState()
      if (is !== 'sending') store.setState({ is: 'none' }, true)
    },
  }
  return steps
}

function pendingIn(storage: StepsOptions['storage']): StepState {
  const text = storage.getItem(storageName)
  return text === null ? { is: 'none' } : { is: 'sending', step: JSON.parse(text) as CompletedOrderStep }
}
