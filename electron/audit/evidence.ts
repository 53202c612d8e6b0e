import type { AuditRecord } from '../keyspace'

/**
 * What tills have not always written. A rule that needs such evidence holds for each till from the revision of the first audit
 * record that shows it, because the tills of a house are updated one after another. A new rule that old data cannot meet gets a row.
 */
const shownBy = {
  numbers: (record: AuditRecord) => record.numbers !== undefined,
}
type Name = keyof typeof shownBy

export class Evidence {
  /** By name and terminal. 0 where the terminal's first record has it, Infinity while none has. */
  readonly #since = new Map<string, number>()

  /** Takes each terminal's records in their order. */
  note(record: AuditRecord, revision: number): void {
    for (const [name, isShown] of Object.entries(shownBy)) {
      const key = `${name} ${record.terminalId}`
      const since = this.#since.get(key)
      if (since === undefined) this.#since.set(key, isShown(record) ? 0 : Infinity)
      else if (since === Infinity && isShown(record)) this.#since.set(key, revision)
    }
  }

  /** Whether what the terminal wrote at `revision` must have this evidence. */
  isDue(name: Name, terminalId: string, revision: number): boolean {
    return revision >= (this.#since.get(`${name} ${terminalId}`) ?? 0)
  }
}
