/** One key as a revision left it; no value: it was deleted. */
export interface HistoryWrite {
  key: string
  value: string | undefined
  leaseId: string | undefined
}

/** One revision of the store, whole, and when the observer saw it (`bench/clock`). */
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
  /** It may reach the store long after its answer. */
  | { does: 'admit'; scanId: string }
  /** Identified by the step that took the old tickets. */
  | { does: 'rebook'; lostIn: string }
  /** Such as an edit: only its effects on others are checked. */
  | { does: 'nothing-checked' }

/**
 * The outcome reported to a till. `refused`: certainly not done. `unknown`: may have been done or may still be, as when
 * the terminal was killed. `broken`: an error that is not a refusal.
 */
export type AttemptOutcome = 'ok' | 'refused' | 'unknown' | 'broken'

/** One operation of a terminal, from its first line of code to its answer, on the shared clock (`bench/clock`). */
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
  /** The mark that an acknowledged change of a basket left in it, a Z report's hash, a door's result, or another date's order. */
  stepId: string | undefined
}

/** What a terminal shows, at a revision. */
export interface ReplicaSnapshot {
  terminalId: string
  revision: number
  /** The letter of every slot that is not free, by the key of its claim. */
  claims: Map<string, string>
  /** The revision of every basket, by its key. */
  baskets: Map<string, number>
}

/** Everything the checker looks at. */
export interface ChaosHistory {
  /** Every revision from the store's first on, in order. */
  steps: readonly HistoryStep[]
  /** Revisions that were seen, and that the store has forgotten. */
  forgotten: readonly HistoryStep[]
  attempts: readonly ChaosAttempt[]
  /** The store's final values, by key, from a range read. */
  finally: ReadonlyMap<string, string>
  pictures: readonly ReplicaSnapshot[]
}
