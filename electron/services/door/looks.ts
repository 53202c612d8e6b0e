import { isDeepStrictEqual } from 'node:util'

const everyMs = 1_000

export type DoorPollers = ReturnType<typeof createLooks>

/** Feeds that recompute once a second rather than on every scan, because each run adds up all tickets. */
export function createLooks() {
  const waiting = new Set<() => void>()
  let wakings = 0
  let isClosed = false

  const next = () =>
    new Promise<void>(resolve => {
      const go = () => {
        clearTimeout(timer)
        waiting.delete(go)
        resolve()
      }
      const timer = setTimeout(go, everyMs).unref()
      waiting.add(go)
    })

  function wake(): void {
    wakings++
    for (const go of [...waiting]) go()
  }

  return {
    wake,
    /** @param options.repeats whether to resend an unchanged state */
    async *at<State>(
      look: () => State,
      signal: AbortSignal | undefined,
      { repeats = false } = {},
    ): AsyncGenerator<State, void, void> {
      for (let told: State | undefined; !isClosed && !signal?.aborted; ) {
        const [state, seen] = [look(), wakings]
        if (repeats || !isDeepStrictEqual(state, told)) yield state
        told = state
        if (seen === wakings) await next()
      }
    },
    close() {
      isClosed = true
      wake()
    },
  }
}
