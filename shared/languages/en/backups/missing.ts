import { counted, listOf } from '../format'

/** The counter's strings about missing sales. */
export const missingText = {
  title: 'Missing sales',
  sales: (n: number) => counted(n, 'sale is missing', 'sales are missing'),
  changes: (n: number) => counted(n, 'change is missing', 'changes are missing'),
  kept: 'This was done before the restore or take-over, and has not come back. Take and pay out no money for it until an admin has decided.',
  order: (number: string) => `Order ${number} is missing since the restore or take-over.`,
  orderNext:
    'It was really made. Do not sell it again, and pay nothing out. An admin decides under Cluster → Backups.',
  givenUp: (number: string) => `Order ${number} was given up after a restore.`,
  stepGivenUp: 'A change to this order was given up after a restore.',
  locked: 'Locked since the restore',
  shiftLocked: 'This shift is locked since the restore or take-over. Call an admin.',
  tills: (names: readonly string[]) => `Places sold at ${listOf(names)} may look free`,
  tillsWhy: 'The last sales there may be missing. Sell on, but not the seats on those receipts.',
  show: 'Show them',
  decide: 'Decide',
}
