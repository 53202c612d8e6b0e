/* Distinguishes a barcode scanner, which acts as a keyboard, from a person. */
import { shortestScan } from '#shared/codes/shortest-scan'
import { roleOf, type Stroke } from './strokes'

/** The maximum gap between a scanner's characters. A person rarely types this fast, and never for many keys in a row. */
const longestGapMs = 40
/** The longest stall allowed once a scan has clearly begun. Wireless scanners do stall. */
export const longestStallMs = 200
/** After this long, earlier keys are no longer treated as the start of a stalled code. */
const pauseMs = 1_000
/** The maximum mean gap in a scan. Scanners take up to 30 ms per character; typing fifteen keys a second takes 67 ms per key. */
const longestMeanGapMs = 34
/**
 * The minimum length of a code, with and without a final Enter or Tab. Shifted codes can be shorter: a person may hit a
 * few keys at once, but not while reaching for Shift.
 */
const shortest = { ended: { plain: shortestScan, shifted: 3 }, open: { plain: 8, shifted: 4 } }

export interface ScannerBurst {
  /** The keys of each code. Some scanners send every code that they see, one right after the other. */
  codes: Stroke[][]
  /** Whether Enter or Tab followed a code. */
  isEnded: boolean
  /** The last code plus the keys that came shortly before it. If the scanner stalled, together they form the whole code. */
  withStalls?: Stroke[]
}

/**
 * The text that a stalled scanner sent before its last burst. Only capital letters distinguish it from a word or amount
 * typed by a person.
 */
export function stalledStart({ codes, withStalls = [] }: ScannerBurst): string {
  const start = withStalls
    .slice(0, -(codes.at(-1)?.length ?? 0))
    .map(({ key }) => key)
    .join('')
  return /^[A-Z][A-Z\d-]*$/.test(start) ? start : ''
}

/** The classification of the keys since the last verdict. */
export type BurstVerdict = ScannerBurst | 'typed'

export interface Bursts {
  /**
   * Handles a key press.
   * @returns the verdict on the preceding keys if their burst has ended, and whether this key must wait for the next
   * verdict
   */
  press(stroke: Stroke): { verdict: BurstVerdict | undefined; waits: boolean }
  /** How long after the last key the burst is considered over. */
  patienceMs(): number
  /** Called when no key has arrived for `patienceMs`. */
  quiet(): BurstVerdict | undefined
}

export function createBursts(): Bursts {
  let codes: Stroke[][] = []
  let open: Stroke[] = []
  let lastAt = Number.NEGATIVE_INFINITY
  /** The keys of the last burst that timed out. A busy computer may still deliver the rest of their code. */
  let timedOut: Stroke[] = []
  /** `run` holds the characters since the last pause or terminator. `endedRun` holds those just before the last terminator. */
  let run: Stroke[] = []
  let endedRun: Stroke[] = []

  const patienceMs = () => (isCode(open, shortest.open) ? longestStallMs : longestGapMs)

  function quiet(): BurstVerdict | undefined {
    const isEnded = codes.length > 0
    const all = open.length > 0 ? [...codes, open] : codes
    const isScan = isEnded || isCode(open, shortest.open)
    codes = []
    open = []
    if (all.length === 0) return undefined
    const hasStalled = isEnded && endedRun.length > (all.at(-1)?.length ?? 0)
    return isScan ? { codes: all, isEnded, ...(hasStalled && { withStalls: endedRun }) } : 'typed'
  }

  /** Adds the key to the burst, if a scanner could have sent it now. */
  function take(stroke: Stroke): boolean {
    const role = roleOf(stroke)
    if (stroke.timeStamp - lastAt > pauseMs) run = []
    if (role === 'character') run.push(stroke)
    else if (role === 'end' && run.length > 0) endedRun = run.splice(0)
    const isScanning = codes.length > 0 || isCode(open, shortest.ended)
    // The space bar activates buttons, so a space never begins a code.
    if (role === 'character' && (stroke.key !== ' ' || open.length > 0)) open.push(stroke)
    else if (role === 'other' || !isScanning) return false
    else if (role === 'end' && open.length > 0) codes.push(open.splice(0))
    lastAt = stroke.timeStamp
    return true
  }

  return {
    press(stroke) {
      if (roleOf(stroke) === 'modifier') return { verdict: undefined, waits: false }
      if (timedOut.length > 0) {
        open = timedOut
        if (stroke.timeStamp - lastAt > patienceMs() || roleOf(stroke) !== 'character') open = []
        timedOut = []
      }
      const verdict = stroke.timeStamp - lastAt > patienceMs() ? quiet() : undefined
      const waits = take(stroke)
      return { verdict: verdict ?? (waits ? undefined : quiet()), waits }
    },
    patienceMs,
    quiet() {
      timedOut = open
      return quiet()
    },
  }
}

/** Whether enough keys arrived quickly enough to be a code. */
function isCode(strokes: readonly Stroke[], fewest: typeof shortest.open): boolean {
  const start = strokes.slice(0, shortest.open.plain)
  if (start.length < (start.some(({ shiftKey }) => shiftKey) ? fewest.shifted : fewest.plain)) return false
  const tookMs = (start.at(-1)?.timeStamp ?? 0) - (start[0]?.timeStamp ?? 0)
  return tookMs / (start.length - 1) <= longestMeanGapMs
}
