import type { Duty } from '../terminal/duty'

/** Begins a duty that a test has made by itself, as its terminal would. */
export function begun<Own extends Duty>(duty: Own): Own {
  duty.begin()
  return duty
}
