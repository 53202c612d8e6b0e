/** A user input that may have to wait for its turn: a key or a click. */
export interface TypeAheadAction {
  /** The promise that the act must wait for now, if any. It resolves to whether the queued acts still apply. */
  awaited(): Promise<boolean> | undefined
  carryOut(): void
}

export interface TypeAheadOptions {
  /** Settles when the screen shows what the last act did: a form that it opened has the focus then. */
  shown?(): Promise<unknown>
  /** Called when acts are dropped because the awaited request was refused or timed out, to tell the cashier. */
  onForgotten(): void
  /** The longest wait. After a longer one, the cashier should look at the screen first. */
  longestMs?: number
}

export interface TypeAhead {
  /** @returns whether `act` was queued; if not, the caller must carry it out */
  keep(act: TypeAheadAction): boolean
  /** Whether any act is queued. */
  isKeeping(): boolean
  /** Drops the queued acts. */
  forget(): void
}

export const longestWaitMs = 5_000

const nextTask = () => new Promise(resolve => setTimeout(resolve))

/**
 * A practised cashier is faster than the cluster. An act that comes before an answer waits for it, and later acts queue
 * behind it. Each is then carried out in order, as if it had been done slowly.
 */
export function createTypeAhead(options: TypeAheadOptions): TypeAhead {
  const { shown = nextTask, onForgotten, longestMs = longestWaitMs } = options
  let kept: TypeAheadAction[] = []
  let isCarryingOut = false
  /** An act was carried out in this turn of the event loop, and the screen does not show it yet. */
  let isFresh = false
  /** A queued key is pressing a button now. That click is the same act, and does not queue again. */
  let isInAct = false

  function forget() {
    if (kept.length === 0) return
    kept = []
    onForgotten()
  }

  /** @param first the promise that the first queued act waits for */
  async function carryOutAll(first: Promise<boolean> | undefined) {
    let coming = first
    for (;;) {
      if (coming && !(await inTime(coming, longestMs))) forget()
      await shown()
      const [next, ...others] = kept
      if (!next) return
      coming = next.awaited()
      if (coming) continue
      kept = others
      isInAct = true
      try {
        next.carryOut()
      } finally {
        isInAct = false
      }
      // Asked at once: a refusal that comes while the screen is drawn must not be missed.
      coming = others[0]?.awaited()
    }
  }

  return {
    keep(act) {
      if (isInAct) return false
      const coming = isCarryingOut ? undefined : act.awaited()
      if (!isCarryingOut && !isFresh && !coming) {
        isFresh = true
        queueMicrotask(() => {
          isFresh = false
        })
        return false
      }
      kept = [...kept, act]
      if (!isCarryingOut) {
        isCarryingOut = true
        void carryOutAll(coming).finally(() => {
          isCarryingOut = false
        })
      }
      return true
    },
    isKeeping: () => isCarryingOut,
    forget,
  }
}

/** What `answer` settles to, or false when that takes longer than `ms`. */
export function inTime(answer: Promise<boolean>, ms: number): Promise<boolean> {
  return new Promise(resolve => {
    const timer = setTimeout(() => resolve(false), ms)
    void answer.then(isMeant => {
      clearTimeout(timer)
      resolve(isMeant)
    })
  })
}
