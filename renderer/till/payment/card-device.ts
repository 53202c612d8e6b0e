import type { CardDeviceKind } from '#shared/domain/card-device'

/** A device's result for a charge. `nothing`: it did not answer, so the card may or may not be charged. */
export type DeviceWord =
  | { says: 'charged'; reference?: string; cardLastFour?: string }
  | { says: 'declined' }
  | { says: 'nothing' }

/**
 * A card terminal outside the application. The till calls it only after the waiting order is stored in the cluster. If
 * the result is lost (a cable, a reload, a power cut), that order keeps the places and the cashier is asked.
 *
 * An adapter for a connected device belongs in the main process, behind a procedure that this calls. For the two kinds
 * here, a person enters the result.
 */
export interface CardDevice {
  /** The kind of device used for the latest charge. */
  readonly kind: CardDeviceKind
  /**
   * Asks the device to charge an amount. Repeating a `paymentId` retries the same payment.
   * @param signal stops waiting for the device once the cashier or another window has decided
   */
  charge(
    payment: { paymentId: string; amountMinor: number; currency: string },
    signal: AbortSignal,
  ): Promise<DeviceWord>
}

/** A device whose result a person enters: `answer` resolves the pending charge. */
export interface AnsweredDevice extends CardDevice {
  answer(word: DeviceWord): void
}

/** How long the simulated device is waited for. */
const patienceMs = 60_000

/**
 * `manual`: the cashier keys the amount into the device and enters its result here. `simulated`: for training, buttons
 * beside the payment act as the customer's card; it never answers by itself.
 * @param kindNow returns the kind from this till's settings
 */
export function createAnsweredDevice(kindNow: () => CardDeviceKind): AnsweredDevice {
  let answerNow = (_: DeviceWord) => {}
  let kind = kindNow()
  return {
    get kind() {
      return kind
    },
    charge: (_, signal) =>
      new Promise(resolve => {
        // A payment is finished on the device it began on, whatever a manager sets meanwhile.
        kind = kindNow()
        answerNow = resolve
        signal.addEventListener('abort', () => resolve({ says: 'nothing' }), { once: true })
        if (kind === 'simulated') setTimeout(() => resolve({ says: 'nothing' }), patienceMs)
      }),
    answer: word => answerNow(word),
  }
}
