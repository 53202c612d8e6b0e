import { isForAnybody } from '../halls/seat-kind'
import type { Seat } from '../halls/venue'

/**
 * How a seat counts while nobody has claimed it.
 * - `left`: a price key can sell it, so it is available.
 * - `access`: it is sold only on request, like a wheelchair space or companion seat, and is counted separately.
 * - `spare`: it is a wheelchair space that replaces other seats, and is not counted in addition to them.
 */
export const countedAs = ({ kind, insteadOf }: Pick<Seat, 'kind' | 'insteadOf'>) =>
  insteadOf ? 'spare' : isForAnybody(kind) ? 'left' : 'access'
