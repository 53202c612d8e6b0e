/** A transition, with its description and the resulting state. */
export interface ModelStep<State> {
  says: string
  after: State
}

/** A state space small enough to search, defined by its initial state, steps and safety check. */
export interface StateSpace<State = unknown> {
  first: State
  /** All possible next steps. */
  stepsFrom(state: State): ModelStep<State>[]
  /** Describes the violation in the step from `before` to `after`, if any. */
  whatIsWrong(after: State, before: State): string | undefined
  /** A short name that uniquely identifies a state. */
  nameOf(state: State): string
}

export interface ModelViolation {
  wrong: string
  /** What happened, step by step. */
  trace: string[]
}

export interface ModelSearchResult {
  /** The number of distinct states visited. */
  states: number
  violation: ModelViolation | undefined
  /** Whether every state within the bounds was visited. */
  complete: boolean
}

/**
 * Searches all reachable states breadth-first, so that the first violation found has the shortest trace. Stops at a
 * violation, when there are no new states, or after `maxStates`.
 */
export function search<State>(
  world: StateSpace<State>,
  maxStates = Number.POSITIVE_INFINITY,
): ModelSearchResult {
  const seen = new Set([world.nameOf(world.first)])
  /** How each state was first reached, in the order of `seen`. */
  const reachedBy: { says: string; from: number }[] = [{ says: '', from: -1 }]
  let frontier: { state: State; n: number }[] = [{ state: world.first, n: 0 }]
  while (frontier.length > 0) {
    const next: typeof frontier = []
    for (const { state, n } of frontier) {
      for (const { says, after } of world.stepsFrom(state)) {
        const wrong = world.whatIsWrong(after, state)
        if (wrong) {
          const trace = [...traceTo(reachedBy, n), says]
          return { states: seen.size, violation: { wrong, trace }, complete: false }
        }
        const name = world.nameOf(after)
        if (seen.has(name)) continue
        seen.add(name)
        next.push({ state: after, n: reachedBy.length })
        reachedBy.push({ says, from: n })
        if (seen.size >= maxStates) return { states: seen.size, violation: undefined, complete: false }
      }
    }
    frontier = next
  }
  return { states: seen.size, violation: undefined, complete: true }
}

function traceTo(reachedBy: readonly { says: string; from: number }[], last: number): string[] {
  const trace: string[] = []
  for (let n = last; n > 0; n = reachedBy[n]?.from ?? 0) trace.unshift(reachedBy[n]?.says ?? '')
  return trace
}

/** Some models have cycles, so a walk may never run out of steps. */
const maxWalkSteps = 1_000

/** Takes random steps until no step is possible, a property is violated or the limit is reached. */
export function walk<State>(
  world: StateSpace<State>,
  random: () => number,
): { steps: number; violation: ModelViolation | undefined } {
  const trace: string[] = []
  let state = world.first
  for (;;) {
    const steps = world.stepsFrom(state)
    const step = steps[Math.floor(random() * steps.length)]
    if (!step || trace.length === maxWalkSteps) return { steps: trace.length, violation: undefined }
    trace.push(step.says)
    const wrong = world.whatIsWrong(step.after, state)
    if (wrong) return { steps: trace.length, violation: { wrong, trace } }
    state = step.after
  }
}
