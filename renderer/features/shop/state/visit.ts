import { create } from 'zustand'
import type { CustomerTicket } from '#shared/audience/contract'
import type { PlaceSelection } from '#shared/selling/contract'
import type { ShopOutput } from '#shared/shop/contract'
import { isPassing, pause, shop } from './client'

type Visit = ShopOutput<'visit'>

interface VisitState extends Visit {
  /** When the basket expires, by this device's clock. */
  endsAtMs: number
  /** The tickets of a basket that has expired or been lost, until the customer chooses again. */
  expired?: CustomerTicket[] | undefined
  /** Set while the customer waits for their turn. */
  waiting?: { position: number; leave(): void } | undefined
  /** The last failure that no page shows itself. */
  failure?: unknown
}

export const useVisit = create<VisitState>(() => ({ orders: [], endsAtMs: 0 }))

/** Shows a failed call above the page, until the customer moves on. */
export const tell = (failure: unknown): void => useVisit.setState({ failure })

let expiry: ReturnType<typeof setTimeout> | undefined
/** Counts the answers that have been shown, so that a slow refresh cannot undo a later change. */
let changes = 0

function show(visit: Partial<Visit>): void {
  const { basket } = visit
  changes++
  clearTimeout(expiry)
  if (basket) expiry = setTimeout(refreshVisit, Math.max(0, basket.deadlineInMs) + 1_000)
  useVisit.setState({ ...visit, basket, endsAtMs: Date.now() + (basket?.deadlineInMs ?? 0) })
  if (basket) useVisit.setState({ expired: undefined })
}

/** Catches up with other tabs and with the basket's expiry. If the shop is unreachable, the page keeps what it has. */
export async function refreshVisit(): Promise<void> {
  const asked = changes
  const visit = await shop.visit({}).catch(() => undefined)
  if (!visit || asked !== changes) return
  const { basket } = useVisit.getState()
  const isOrdered = visit.orders.some(({ orderId }) => orderId === basket?.orderId)
  if (basket && !visit.basket && !isOrdered) useVisit.setState({ expired: basket.lines })
  show({ code: undefined, ...visit })
}

export function followVisit(): Promise<void> {
  document.addEventListener('visibilitychange', () => document.hidden || refreshVisit())
  window.addEventListener('focus', refreshVisit)
  return refreshVisit()
}

/**
 * Makes the basket hold exactly these seats. If the customer has to queue, the waiting page is shown meanwhile.
 * @returns false if they left the queue
 * @throws the call's refusal
 */
export async function choose(wanted: PlaceSelection[]): Promise<boolean> {
  const leaving = new AbortController()
  const { signal } = leaving
  useVisit.getState().waiting?.leave()
  tell(undefined)
  try {
    for (;;) {
      let { basket, waiting } = await shop.choose({ wanted })
      show({ basket })
      if (!waiting) return true
      while (waiting) {
        useVisit.setState({ waiting: { ...waiting, leave: () => leaving.abort() } })
        try {
          waiting = (await shop.wait({}, { signal })).waiting
        } catch (failure) {
          if (signal.aborted) return false
          if (!isPassing(failure)) throw failure
          await pause(2_000)
        }
      }
    }
  } catch (failure) {
    await refreshVisit()
    throw failure
  } finally {
    useVisit.setState({ waiting: undefined })
  }
}

export const extendBasket = (): Promise<void> => shop.extend({}).then(show, tell)

export const enterCode = (code: string): Promise<void> => shop.enterCode({ code }).then(show)
