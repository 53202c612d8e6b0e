import type { HistoryStep } from '../history'
import { type ChaosKeyspace, type ChaosRecord, type ChaosViolation, isKind } from './world'

/** The audit trail's actions for expiry. */
const byTime = new Set(['reservation-expired', 'block-ran-out'])

/** When a reservation or a timed block ends, in epoch milliseconds. */
function endOf({ value }: ChaosRecord): number | undefined {
  const { status, reservedUntil, state, releaseAt } = value
  if (status === 'reserved' && reservedUntil !== undefined) return Date.parse(String(reservedUntil))
  return state === 'block' && releaseAt !== undefined ? Date.parse(String(releaseAt)) : undefined
}

/**
 * Checks that a reservation or timed block expires only after its deadline has passed on every clock. The deadline must
 * have passed on the releasing terminal's clock. At some revision since the deadline was set, it must also have passed
 * according to the last heartbeat of every running terminal.
 */
export class Ends {
  readonly #ends = new Map<string, { at: number; over: boolean }>()
  readonly #clocks = new Map<string, number>()

  violations({ revision, changes }: HistoryStep, after: ChaosKeyspace): ChaosViolation[] {
    const violations: ChaosViolation[] = []
    const record = changes
      .filter(({ key }) => isKind('audit', key))
      .map(({ key }) => after.get(key)?.value)
      .find(value => byTime.has(String(value?.action)))
    const clock = Date.parse(String(record?.at))
    for (const { key } of changes) {
      if (!isKind('order', key) && !isKind('claim', key)) continue
      const [had, now] = [this.#ends.get(key), after.get(key)]
      const end = now && endOf(now)
      if (record && had && end === undefined && (!had.over || clock < had.at))
        violations.push({
          rule: 'ended-early',
          counts: 'lost',
          revision,
          about: `${key} by ${String(record.terminalId)}, whose clock said ${String(record.at)}`,
        })
      if (end === undefined) this.#ends.delete(key)
      else if (had?.at !== end) this.#ends.set(key, { at: end, over: end <= this.#slowest() })
    }
    for (const { key } of changes.filter(each => isKind('presence', each.key))) {
      const clock = after.get(key)?.value.clock
      if (clock === undefined) this.#clocks.delete(key)
      else this.#clocks.set(key, Date.parse(String(clock)))
      for (const each of this.#ends.values()) each.over ||= each.at <= this.#slowest()
    }
    return violations
  }

  /** The time on the slowest clock; infinity if no terminal reports its clock. */
  #slowest(): number {
    return Math.min(Number.POSITIVE_INFINITY, ...this.#clocks.values())
  }
}
