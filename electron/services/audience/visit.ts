import { bulkhead } from 'cockatiel'
import type { CustomerProfile, ReceiptWay, KioskVisit as VisitView } from '#shared/audience/contract'
import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { PlaceSelection } from '#shared/selling/contract'
import { toldState } from '../../data/replica'

/** Where a kiosk page runs, as determined by its host. `address` is the address of the customer's device. */
export type Origin = { at: 'foyer' } | { at: 'network'; address: string }

interface VisitState {
  /** `wanted` is the customer's latest request. */
  basket?: { basketId: string; orderId: string; wanted: readonly PlaceSelection[] } | undefined
  customer?:
    | { username: string; token: string; profile: CustomerProfile; key: string | undefined }
    | undefined
  paying?: (NonNullable<VisitView['paying']> & { paymentId: string }) | undefined
  isPrinting?: boolean
}

/** A page with more pending calls than this is not a real customer. */
const waitingAtMost = 20

/** How long a customer's own phone stays signed in while idle. This is enough to last from morning until the doors open. */
export const phoneIdleMs = 12 * 3_600_000

/** The core's state for one customer. Its operations run one at a time. */
export class Visit {
  readonly told = toldState<VisitState>({})
  /** Distinguishes successive customers at the same screen. */
  stranger = newId()
  /** The time of the customer's last activity, on the monotonic clock. */
  activeAt = 0
  /** The outcome of the last basket, in case the page retries. */
  last: { call: string; answer: unknown } | undefined
  /** The order that this customer has just paid in the foyer. */
  paid: { order: Order; receiptWays: ReceiptWay[] } | undefined
  readonly #queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  readonly #running = new Map<string, Promise<unknown>>()

  constructor(
    readonly origin: Origin,
    /** Aborts when the visit ends. */
    readonly closed: AbortSignal,
    /** Replaces the key that a phone reconnects with, if it has one. */
    readonly renewKey: () => string | undefined = () => undefined,
  ) {}

  get state(): VisitState {
    return this.told.state()
  }

  set(change: VisitState): void {
    this.told.set({ ...this.state, ...change })
  }

  /** The network address that the visit started from. In the foyer, this is an id for the customer's turn at the screen. */
  get device(): string {
    return this.origin.at === 'network' ? this.origin.address : this.stranger
  }

  /** All the identifiers under which this customer is counted towards limits. */
  get names(): string[] {
    return this.state.customer ? [this.device, this.state.customer.username] : [this.device]
  }

  /** Runs `work` after earlier calls. A duplicate of a pending `call` shares its result. */
  async inTurn<T>(call: string, work: () => Promise<T>): Promise<T> {
    const same = this.#running.get(call)
    if (same) return same as Promise<T>
    if (this.#running.size >= waitingAtMost) throw new Refusal('WINDOW_CANNOT', { why: 'busy' })
    const running = this.#queue.execute(work).finally(() => this.#running.delete(call))
    this.#running.set(call, running)
    return running
  }

  /** Runs `work` after all earlier calls, however many are queued. */
  atLast(work: () => Promise<void>): Promise<void> {
    return this.#queue.execute(work)
  }

  /** Like `inTurn`, but a repeated `call` gets the same result even after it has finished. */
  once<T>(call: string, work: () => Promise<T>): Promise<T> {
    return this.inTurn(call, async () => {
      if (this.last?.call !== call) this.last = { call, answer: await work() }
      return this.last.answer as T
    })
  }
}
