import { bothSell, oldPrimaryReturns, stolenCopies } from './second-clusters'
import { oneClockOfThree, onlyClock } from './wrong-clocks'

export const disasters = {
  'old-primary': oldPrimaryReturns,
  'two-clusters': bothSell,
  'stolen-copies': stolenCopies,
  'one-clock-of-three': oneClockOfThree,
  'only-clock': onlyClock,
}
export type DisasterName = keyof typeof disasters
