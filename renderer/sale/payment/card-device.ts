import type { CardDeviceKind } from '#shared/cards/card-device'

/** A device's result for a charge. `nothing`: it did not answer, so the card may or may not be charged. */
export type DeviceResult =
  | { says: 'charged'; reference?: string; cardLastFour?: string }
  | { says: 'declined' }
  | { says: 'nothing' }

/** The card that an order waits for. */
export interface AskedCard {
  orderId: string
  paymentId: string
}

/**
 * A card terminal outside the application. The till calls it only after the waiting order is stored in the cluster. If
 * the result is lost (a cable, a reload, a power cut), that order keeps the places until the device or the cashier says
 * what happened. Each `signal` stops the waiting, once the cashier or another window has decided.
 */
export interface CardDevice {
  /** The kind of device used for the latest charge. */
  readonly kind: CardDeviceKind
  /** Asks the device to charge the card. Repeating a `paymentId` retries the same payment. */
  charge(card: AskedCard, signal: AbortSignal): Promise<DeviceResult>
  /** Asks what became of an earlier charge. @returns undefined if only a person can tell */
  findOut(card: AskedCard, signal: AbortSignal): Promise<DeviceResult> | undefined
}

/** Where a person enters the result, `answer` resolves the pending charge. */
export interface AnsweredDevice extends CardDevice {
  answer(word: DeviceResult): void
}

/** How long the simulated device is waited for. */
const patienceMs = 60_000

/**
 * The device that this till's settings name. `manual`: the cashier keys the amount into the device and enters its
 * result here. `simulated`: for training, buttons beside the payment act as the customer's card; it never answers by
 * itself. `driven`: the device answers, through `driven`.
 * @param kindNow returns the kind from this till's settings
 */
export function createCardDevice(
  kindNow: () => CardDeviceKind,
  driven: Omit<CardDevice, 'kind'>,
): AnsweredDevice {
  let answerNow = (_: DeviceResult) => {}
  let kind = kindNow()
  /** A payment is finished on the device it began on, whatever a manager sets meanwhile. */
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
    charge: (card, signal) => (begin() === 'driven' ? driven.charge(card, signal) : answered(signal)),
    findOut: (card, signal) => (begin() === 'driven' ? driven.findOut(card, signal) : undefined),
    answer: word => answerNow(word),
  }
}
