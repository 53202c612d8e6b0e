/** Observable state. Listeners receive the whole state on each change. */
export interface ObservableState<T> {
  state(): T
  /** Resolves as soon as the state differs from `known`, or `signal` aborts. */
  changed(known: T, signal: AbortSignal | undefined): Promise<void>
}

/** @returns the read-only state, plus `set` for its owner */
export function toldState<T>(initial: T): ObservableState<T> & { set(next: T): void } {
  const waiting = new Set<() => void>()
  let state = initial
  return {
    state: () => state,
    set(next) {
      state = next
      for (const tell of [...waiting]) tell()
    },
    changed: (known, signal) =>
      new Promise(resolve => {
        if (state !== known || signal?.aborted) return resolve()
        const tell = () => {
          waiting.delete(tell)
          signal?.removeEventListener('abort', tell)
          resolve()
        }
        waiting.add(tell)
        signal?.addEventListener('abort', tell)
      }),
  }
}
