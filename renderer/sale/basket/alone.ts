import type { TillStore } from '../till-store'

/** Runs a basket action exclusively, so that no sale can run concurrently. Skips the action if the till is busy. */
export function createAlone(till: TillStore) {
  return async <T>(work: () => Promise<T>): Promise<T | undefined> => {
    const { sale, underWay } = till.getState()
    if (sale.step !== 'open' || underWay > 0) return undefined
    till.setState(state => ({ underWay: state.underWay + 1 }))
    try {
      return await work()
    } finally {
      till.setState(state => ({ underWay: state.underWay - 1 }))
    }
  }
}
