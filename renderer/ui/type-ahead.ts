/** Something a hand did that may have to wait for its turn: a key, or a click. */
export interface Act {
  /**
   * What it has to wait for now, if anything. Settles when that is there, to whether what was done meanwhile still means
   * what it did.
   */
  awaited(): Promise<boolean> | undefined
  carryOut(): void
}

export interface TypeAheadOptions {
  /** Settles when the screen shows what the last act did: a form that it opened has the focus then. */
  shown?(): Promise<unknown>
  /** Acts were forgotten, since what they waited for was refused or took too long: the cashier is told. */
  onForgotten(): void
  /** So long (milliseconds) is waited: whoever waited longer looks at the screen first. */
  longestMs?: number
}

export interface TypeAhead {
  /** @returns whether `act` waits now; else it is to be carried out by whoever asks */
  keep(act: Act): boolean
  /** Whether anything waits. */
  isKeeping(): boolean
  /** What waits is not meant any more. */
  forget(): void
}

export const longestWaitMs = 5_000

const nextTask = () => new Promise(resolve => setTimeout(resolve))

/**
 * Practised hands are faster than the cluster. What is done before an answer is there waits for it, and everything behind
 * it waits in its order; then each is carried out as if it had been done slowly.
 */
export function createTypeAhead(options: TypeAheadOptions): TypeAhead {
  const { shown = nextTask, onForgotten, longestMs = longestWaitMs } = options
  let kept: Act[] = []
  let isCarryingOut = false
  /** Something was done in this very turn, and is not on the screen yet. */
  let isFresh = false
  /** A key that has waited presses a button now: that is the same act, and does not queue again. */
  let isInAct = false

  function forget() {
    if (kept.length === 0) return
    kept = []
    onForgotten()
  }

  /** @param first what the first of them waits for */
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
