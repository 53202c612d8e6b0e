import { type CardDeviceKind, isIntegrated } from '#shared/cards/card-device'

/** A device's result for a charge. `nothing` means it did not respond, so the card may or may not have been charged. */
export type DeviceResult =
  | { says: 'charged'; reference?: string; cardLastFour?: string }
  | { says: 'declined' }
  | { says: 'nothing' }

/** An order's pending card payment. */
export interface AskedCard {
  orderId: string
  paymentId: string
}

/**
 * A card terminal outside the application. The till calls it only after the pending order has been stored in the cluster.
 * If the result is lost (because of a loose cable, a reload or a power cut), the order keeps its places until the device
 * or the cashier reports the outcome. Each method's `signal` aborts the wait once the cashier or another window has
 * resolved the payment.
 */
export interface CardDevice {
  /** The kind of device used for the latest charge. */
  readonly kind: CardDeviceKind
  /** Asks the device to charge the card. Repeating a `paymentId` retries the same payment. */
  charge(card: AskedCard, signal: AbortSignal): Promise<DeviceResult>
  /** Queries the outcome of an earlier charge. @returns undefined if it has to be checked manually */
  findOut(card: AskedCard, signal: AbortSignal): Promise<DeviceResult> | undefined
}

/** A device whose result is entered manually. `answer` resolves the pending charge. */
export interface AnsweredDevice extends CardDevice {
  answer(word: DeviceResult): void
}

/** The timeout for the simulated device. */
const patienceMs = 60_000

/**
 * Creates the card device that is configured for this till.
 * - `manual`: the cashier keys the amount into the device and enters the result here.
 * - `simulated`: for training. It never responds by itself; buttons beside the payment stand in for the customer's card.
 * - `driven` and `reader`: an integrated device, which responds through the `driven` parameter.
 * @param kindNow returns the kind from this till's settings
 */
export function createCardDevice(
  kindNow: () => CardDeviceKind,
  driven: Omit<CardDevice, 'kind'>,
): AnsweredDevice {
  let answerNow = (_: DeviceResult) => {}
  let kind = kindNow()
  /** A payment finishes on the device it started on, even if a manager changes the setting in the meantime. */
  const begin = () => {
    kind = kindNow()
    return kind
  }
  const answered = (signal: AbortSignal) =>
    new Promise<DeviceResult>(resolve => {
      answerNow = resolve
      signal.addEventListener('abort', () => resolve({ says: 'nothing' }), { once: true })
      if (kind === 'simulated') setTimeout(() => resolve({ says: 'nothing' }), patienceMs)
    })
  return {
    get kind() {
      return kind
    },
    charge: (card, signal) => (isIntegrated(begin()) ? driven.charge(card, signal) : answered(signal)),
    findOut: (card, signal) => (isIntegrated(begin()) ? driven.findOut(card, signal) : undefined),
    answer: word => answerNow(word),
  }
}
