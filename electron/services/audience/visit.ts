import { bulkhead } from 'cockatiel'
import type { CustomerProfile, KioskVisit as VisitView } from '#shared/audience/contract'
import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { PlaceSelection } from '#shared/selling/contract'
import { toldState } from '../../data/replica'

/** Where a page of the audience runs. Its host decides that. `address` is that of the guest's device. */
export type Origin = { at: 'foyer' } | { at: 'network'; address: string }

interface VisitState {
  /** `wanted` is what the guest has asked for last. */
  basket?: { basketId: string; orderId: string; wanted: readonly PlaceSelection[] } | undefined
  customer?: { username: string; token: string; profile: CustomerProfile } | undefined
  paying?: (NonNullable<VisitView['paying']> & { paymentId: string }) | undefined
  isPrinting?: boolean
}

/** A page whose calls pile up beyond this is no guest's. */
const waitingAtMost = 20

/** A customer's own phone stays signed in for so long without a touch: from the morning until the doors open. */
export const phoneIdleMs = 12 * 3_600_000

/** What the core knows of one guest. Its work runs one step at a time. */
export class Visit {
  readonly told = toldState<VisitState>({})
  /** Tells the guests apart who come to one screen one after another. */
  stranger = newId()
  /** When the guest last did something, on the monotonic clock. */
  activeAt = 0
  /** What has become of the last basket, for a page that asks again. */
  last: { call: string; answer: unknown } | undefined
  readonly #queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  readonly #running = new Map<string, Promise<unknown>>()

  constructor(
    readonly origin: Origin,
    /** Aborts when the visit ends. */
    readonly closed: AbortSignal,
  ) {}

  get state(): VisitState {
    return this.told.state()
  }

  set(change: VisitState): void {
    this.told.set({ ...this.state, ...change })
  }

  /** The address at which the visit began, or in the foyer the guest's turn at the screen. */
  get device(): string {
    return this.origin.at === 'network' ? this.origin.address : this.stranger
  }

  /** Everything that limits count this guest by. */
  get names(): string[] {
    return this.state.customer ? [this.device, this.state.customer.username] : [this.device]
  }

  /** Runs `work` after the calls before it. The same `call` joins one that has not been answered yet. */
  async inTurn<T>(call: string, work: () => Promise<T>): Promise<T> {
    const same = this.#running.get(call)
    if (same) return same as Promise<T>
    if (this.#running.size >= waitingAtMost) throw new Refusal('WINDOW_CANNOT', { why: 'busy' })
    const running = this.#queue.execute(work).finally(() => this.#running.delete(call))
    this.#running.set(call, running)
    return running
  }

  /** Runs `work` after all calls so far, however many wait. */
  atLast(work: () => Promise<void>): Promise<void> {
    return this.#queue.execute(work)
  }

  /** Like `inTurn`, and the same `call` gets the same answer later, too. */
  once<T>(call: string, work: () => Promise<T>): Promise<T> {
    return this.inTurn(call, async () => {
      if (this.last?.call !== call) this.last = { call, answer: await work() }
      return this.last.answer as T
    })
  }
}
