import { closingTills } from './hunting'
import type { Mutant } from './mutant'

const isOfDrawers = (key: string) => key.startsWith('drawer:') || key.startsWith('series:')

export const drawerMutants: Record<string, Mutant> = {
  'close-without-compare': {
    breaks: 'a shift is closed without comparing what was read of the drawers',
    hunting: closingTills,
    wrap: connection => ({
      ...connection,
      txn(txn, options) {
        const closes = txn.success.some(op => 'key' in op && op.key.startsWith('closing:'))
        const compare = txn.compare.filter(({ key }) => !(closes && isOfDrawers(key)))
        return connection.txn({ ...txn, compare }, options)
      },
    }),
  },
}
