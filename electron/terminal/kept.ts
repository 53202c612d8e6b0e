/** One value of this terminal that outlives its process. */
export interface Kept<T> {
  /** Undefined where nothing was kept yet. */
  read(): Promise<T | undefined>
  write(value: T): Promise<void>
}
