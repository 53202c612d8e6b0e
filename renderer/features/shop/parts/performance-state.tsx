import type { Sentence } from '#shared/languages/sentence'
import type { ShopPerformance } from '#shared/shop/contract'
import { momentOf, text } from '../words'
import { Notice } from './controls'

/** Why a performance cannot be booked. Undefined if it is on sale. */
export function whyNot({
  state,
  opensAt,
  mayReturn,
  hasWheelchairSpace,
}: ShopPerformance): Sentence | undefined {
  if (state === 'on-sale') return undefined
  if (state === 'not-yet') return text.states.notYet(momentOf(opensAt ?? ''))
  if (state === 'sold-out' && hasWheelchairSpace) return text.states.wheelchairOnly
  return text.states[state === 'sold-out' && mayReturn ? 'mayReturn' : state]
}

export function PerformanceState({ performance }: { performance: ShopPerformance }) {
  const sentence = whyNot(performance)
  return sentence && <Notice role="status" tone="warn" {...sentence} />
}
