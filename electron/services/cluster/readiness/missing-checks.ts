import type { MissingSales } from '#shared/backups/lost-sale'
import type { Checks } from '.'

/** Whether the cluster has everything that was sold, as far as the terminals can say. */
export function missingChecks(missing: () => MissingSales): Pick<Checks, 'missing' | 'tills'> {
  return {
    missing() {
      const names = missing().sales.map(({ number }) => number)
      return { is: names.length > 0 ? 'mind' : 'ready', names }
    },
    tills() {
      const names = missing().tills.map(({ terminalId }) => terminalId)
      return { is: names.length > 0 ? 'mind' : 'ready', names }
    },
  }
}
