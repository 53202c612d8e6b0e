import { tillName } from '#shared/backups/awaited'
import type { MissingSales } from '#shared/backups/lost-sale'
import type { ReadinessChecks } from '.'

/** Checks that the cluster has every sale, as far as the terminals can tell. */
export function missingChecks(missing: () => MissingSales): Pick<ReadinessChecks, 'missing' | 'tills'> {
  return {
    missing() {
      const { sales, conflicts } = missing()
      const names = sales.map(({ number }) => number)
      return {
        is: names.length + conflicts.length > 0 ? 'mind' : 'ready',
        names,
        ...(conflicts.length > 0 && { figure: conflicts.length }),
      }
    },
    tills() {
      const { tills, toReenter } = missing()
      if (tills.length === 0 && toReenter)
        return { is: 'mind', names: toReenter.map(tillName), state: 'given-up' }
      const names = tills.map(tillName)
      return { is: names.length > 0 ? 'mind' : 'ready', names }
    },
  }
}
