import { ORPCError } from '@orpc/client'
import { Refusal, type RefusalCode, refusals } from '#shared/contract/refusals'

/** If the call was already `sent`, its outcome is unknown: it may have been carried out or may still take effect. */
export class Disconnected extends Error {
  override readonly name = 'Disconnected'
  constructor(
    readonly sent: boolean,
    options?: ErrorOptions,
  ) {
    super(sent ? 'The connection broke before the answer came' : 'Not connected to the terminal', options)
  }
}

/** A read interrupted by a disconnection. Reads change nothing, so the only consequence is that the screen may be stale. */
export class NotRead extends Disconnected {}

export const asFailedRead = (failure: unknown): unknown =>
  failure instanceof Disconnected ? new NotRead(false, { cause: failure }) : failure

/** The terminal returned an error that is not one of the contract's refusals. This is a bug; the terminal's log has the details. */
export class TerminalFault extends Error {
  override readonly name = 'TerminalFault'
}

/** Every error that a call to the terminal can reject with. */
export type CallFailure = Refusal | Disconnected | TerminalFault

export function isCallFailure(error: unknown): error is CallFailure {
  return error instanceof Refusal || error instanceof Disconnected || error instanceof TerminalFault
}

/** Whether `failure` proves that nothing was done. If not, the call may have been carried out or may still take effect. */
export function isCertain(failure: unknown): boolean {
  if (failure instanceof Refusal) return failure.code !== 'OUTCOME_UNKNOWN'
  return failure instanceof Disconnected && !failure.sent
}

/**
 * Whether a basket might still be opened with the same id after this failure. If it was the cluster that did not answer,
 * the terminal never uses that id again, and any late write expires with its lease.
 */
export function mayStillOpen(failure: unknown): boolean {
  return failure instanceof Disconnected && failure.sent
}

/** Converts an error from a call into one of the three kinds of `CallFailure`. */
export function callFailure(error: unknown, lineBroken: boolean): CallFailure {
  if (isCallFailure(error)) return error
  if (error instanceof ORPCError)
    return refusalOf(error) ?? new TerminalFault(error.message, { cause: error })
  if (lineBroken) return new Disconnected(true, { cause: error })
  return new TerminalFault(error instanceof Error ? error.message : String(error), { cause: error })
}

function refusalOf(error: ORPCError<string, unknown>): Refusal | undefined {
  if (!isRefusalCode(error.code)) return undefined
  const data = refusals[error.code].data.safeParse(error.data ?? {})
  return data.success ? new Refusal(error.code, data.data, { cause: error }) : undefined
}

function isRefusalCode(code: string): code is RefusalCode {
  return Object.hasOwn(refusals, code)
}
