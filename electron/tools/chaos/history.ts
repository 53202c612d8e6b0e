/** A key's state after a revision. It has no value if it was deleted. */
export interface HistoryWrite {
  key: string
  value: string | undefined
  leaseId: string | undefined
}

/** One complete revision of the store, and the time at which the observer saw it (see `bench/clock`). */
export interface HistoryStep {
  revision: number
  at: number
  changes: HistoryWrite[]
}

/** The write that an attempt is meant to make, with the ids that identify the write in the store. */
export type Subject =
  | { does: 'make-order'; orderId: string }
  | { does: 'change-order'; orderId: string; operationId: string }
  /** Identified by its id in the audit trail. */
  | { does: 'administer'; operationId: string }
  /** Identified by its `step:` key. */
  | { does: 'drawer-step'; operationId: string }
  /** Several tills can close the same shift, and they all succeed. */
  | { does: 'close-shift'; shift: string }
  | { does: 'make-customer' | 'erase-customer'; username: string }
  | { does: 'open-basket' | 'change-basket' | 'close-basket'; basketId: string }
  /** The admission may reach the store long after the door has responded. */
  | { does: 'admit'; scanId: string }
  /** Identified by the step that removed the old tickets. */
  | { does: 'rebook'; lostIn: string }
  /** An operation such as an edit, which is checked only through its effects on other operations. */
  | { does: 'nothing-checked' }

/**
 * The outcome reported to a till.
 * - `refused`: the operation definitely did not happen.
 * - `unknown`: it may have happened or may still happen, for example because the terminal was killed.
 * - `broken`: it failed with an error that is not a refusal.
 */
export type AttemptOutcome = 'ok' | 'refused' | 'unknown' | 'broken'

/** One operation of a terminal, timed from its start to its result on the shared clock (`bench/clock`). */
export interface ChaosAttempt {
  id: string
  terminalId: string
  operation: string
  subject: Subject
  startedAt: number
  /** Undefined if the terminal was killed during the attempt. */
  endedAt: number | undefined
  outcome: AttemptOutcome
  code: string | undefined
  /** Depending on the operation, this is a basket change's mark, a Z report's hash, a door's result or a rebooked order's id. */
  stepId: string | undefined
}

/** A terminal's view of the data at a given revision. */
export interface ReplicaSnapshot {
  terminalId: string
  revision: number
  /** The state letter of every claimed slot, keyed by claim key. */
  claims: Map<string, string>
  /** Maps each basket's key to its revision. */
  baskets: Map<string, number>
}

/** Everything the checker looks at. */
export interface ChaosHistory {
  /** Every revision of the store from the first, in order. */
  steps: readonly HistoryStep[]
  /** Revisions that were observed, but that the store has since lost. */
  forgotten: readonly HistoryStep[]
  attempts: readonly ChaosAttempt[]
  /** The final value of each key in the store, from a range read. */
  finally: ReadonlyMap<string, string>
  pictures: readonly ReplicaSnapshot[]
}
