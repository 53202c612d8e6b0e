/** One value of this terminal that outlives its process. */
export interface PersistedValue<T> {
  /** Undefined where nothing was kept yet. */
  read(): Promise<T | undefined>
  write(value: T): Promise<void>
}

/** Values of this terminal that outlive its process, each under its id. */
export interface KeptEach<T> {
  /** Rejects for a value that cannot be read. */
  read(id: string): Promise<T | undefined>
  ids(): Promise<string[]>
  write(id: string, value: T): Promise<void>
  remove(id: string): Promise<void>
}
