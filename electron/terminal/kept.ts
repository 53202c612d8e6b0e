/** A value that this terminal persists across restarts. */
export interface PersistedValue<T> {
  /** Undefined if nothing has been stored yet. */
  read(): Promise<T | undefined>
  write(value: T): Promise<void>
}

/** Values that this terminal persists across restarts, keyed by id. */
export interface KeptEach<T> {
  /** Rejects if the value cannot be read. */
  read(id: string): Promise<T | undefined>
  ids(): Promise<string[]>
  write(id: string, value: T): Promise<void>
  remove(id: string): Promise<void>
}
