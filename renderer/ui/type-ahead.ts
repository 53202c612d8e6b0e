/** A user input that may have to be queued: a key press or a click. */
export interface TypeAheadAction {
  /** The promise that this input must currently wait for, if any. It resolves to whether the queued inputs still apply. */
  awaited(): Promise<boolean> | undefined
  carryOut(): void
}

export interface TypeAheadOptions {
  /** Settles once the last input's effect is rendered. By then, any form opened by that input has the focus. */
  shown?(): Promise<unknown>
  /** Called to notify the cashier when inputs are dropped because the awaited request was refused or timed out. */
  onForgotten(): void
  /** The maximum wait. After that long, the cashier should check the screen before continuing. */
  longestMs?: number
}

export interface TypeAhead {
  /** @returns whether `act` was queued; if not, the caller must carry it out */
  keep(act: TypeAheadAction): boolean
  /** Whether any input is queued. */
  isKeeping(): boolean
  /** Drops the queued inputs. */
  forget(): void
}

export const longestWaitMs = 5_000

const nextTask = () => new Promise(resolve => setTimeout(resolve))

/**
 * A practised cashier is faster than the cluster. An input that arrives while a response is pending waits for that
 * response, and later inputs queue behind it. They are then carried out in order, as if they had been entered slowly.
 */
export function createTypeAhead(options: TypeAheadOptions): TypeAhead {
  const { shown = nextTask, onForgotten, longestMs = longestWaitMs } = options
  let kept: TypeAheadAction[] = []
  let isCarryingOut = false
  /** An input was carried out in this turn of the event loop, and its effect is not rendered yet. */
  let isFresh = false
  /** A queued key is currently pressing a button. The resulting click is the same input, and must not be queued again. */
  let isInAct = false

  function forget() {
    if (kept.length === 0) return
    kept = []
    onForgotten()
  }

  /** @param first the promise that the first queued input waits for */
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
      // Get the promise immediately, so as not to miss a refusal that arrives during rendering.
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

/** Resolves to the result of `answer`, or to false if that takes longer than `ms`. */
export function inTime(answer: Promise<boolean>, ms: number): Promise<boolean> {
  return new Promise(resolve => {
    const timer = setTimeout(() => resolve(false), ms)
    void answer.then(isMeant => {
      clearTimeout(timer)
      resolve(isMeant)
    })
  })
}
