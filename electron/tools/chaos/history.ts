/** A key's state after a revision. It has no value if it was deleted. */
export interface HistoryWrite {
  key: string
  value: string | undefined
  leaseId: string | undefined
}

/** One complete revision of the store, and when the observer saw it (`bench/clock`). */
export interface HistoryStep {
  revision: number
  at: number
  changes: HistoryWrite[]
}

/** The write that an attempt intends, with the ids that identify it in the store. */
export type Subject =
  | { does: 'make-order'; orderId: string }
  | { does: 'change-order'; orderId: string; operationId: string }
  /** Identified by its id in the audit trail. */
  | { does: 'administer'; operationId: string }
  /** Identified by its `step:` key. */
  | { does: 'drawer-step'; operationId: string }
  /** Several tills may close one shift, and all succeed. */
  | { does: 'close-shift'; shift: string }
  | { does: 'make-customer' | 'erase-customer'; username: string }
  | { does: 'open-basket' | 'change-basket' | 'close-basket'; basketId: string }
  /** It may reach the store long after the door has responded. */
  | { does: 'admit'; scanId: string }
  /** Identified by the step that took the old tickets. */
  | { does: 'rebook'; lostIn: string }
  /** For example an edit, where only the effects on other operations are checked. */
  | { does: 'nothing-checked' }

/**
 * The outcome reported to a till. `refused`: certainly not done. `unknown`: may have been done or may still be, as when
 * the terminal was killed. `broken`: an error that is not a refusal.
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
  /** The mark that an acknowledged change left in a basket, a Z report's hash, a door's result, or the id of a rebooked order. */
  stepId: string | undefined
}

/** What a terminal shows, at a revision. */
export interface ReplicaSnapshot {
  terminalId: string
  revision: number
  /** The state letter of every claimed slot, by claim key. */
  claims: Map<string, string>
  /** The revision of every basket, by its key. */
  baskets: Map<string, number>
}

/** Everything the checker looks at. */
export interface ChaosHistory {
  /** Every revision of the store from the first, in order. */
  steps: readonly HistoryStep[]
  /** Revisions that were observed, but that the store has since lost. */
  forgotten: readonly HistoryStep[]
  attempts: readonly ChaosAttempt[]
  /** The store's final values, by key, from a range read. */
  finally: ReadonlyMap<string, string>
  pictures: readonly ReplicaSnapshot[]
}
