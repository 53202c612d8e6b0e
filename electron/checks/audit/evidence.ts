import type { AuditRecord } from '../../data/keyspace'

/**
 * Evidence that early releases did not write. A venue's tills are updated one by one. A rule that needs such evidence
 * therefore applies to a till only from its first audit record that contains the evidence. Add a row for each new rule
 * that old data cannot meet.
 */
const shownBy = {
  numbers: (record: AuditRecord) => record.numbers !== undefined,
}
type EvidenceName = keyof typeof shownBy

export class Evidence {
  /**
   * The revision from which evidence is required, keyed by evidence name and terminal. It is 0 if the terminal's first
   * record has the evidence, and Infinity if no record has it yet.
   */
  readonly #since = new Map<string, number>()

  /** Must be called with each terminal's records in order. */
  note(record: AuditRecord, revision: number): void {
    for (const [name, isShown] of Object.entries(shownBy)) {
      const key = `${name} ${record.terminalId}`
      const since = this.#since.get(key)
      if (since === undefined) this.#since.set(key, isShown(record) ? 0 : Infinity)
      else if (since === Infinity && isShown(record)) this.#since.set(key, revision)
    }
  }

  /** Whether data written by the terminal at `revision` must have this evidence. */
  isDue(name: EvidenceName, terminalId: string, revision: number): boolean {
    return revision >= (this.#since.get(`${name} ${terminalId}`) ?? 0)
  }
}
