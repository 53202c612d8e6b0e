import type { ObservableState } from '../data/replica'

/** Yields the whole state now and after each change, until `signal` aborts. */
export async function* statesOf<T>(
  of: ObservableState<T>,
  signal: AbortSignal | undefined,
): AsyncGenerator<T, void, void> {
  while (!signal?.aborted) {
    const state = of.state()
    yield state
    await of.changed(state, signal)
  }
}
