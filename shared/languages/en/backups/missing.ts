import { counted, listOf } from '../format'

/** Warnings about missing sales, shown at the counter. */
export const missingText = {
  title: 'Missing sales',
  sales: (n: number) => counted(n, 'sale is missing', 'sales are missing'),
  changes: (n: number) => counted(n, 'change is missing', 'changes are missing'),
  kept: 'These were made before the restore or failover and have not been recovered. Do not take payments or give refunds for them until an admin has reviewed them.',
  order: (number: string) => `Order ${number} has been missing since the restore or failover.`,
  orderNext:
    'The order is genuine. Do not sell the tickets again or give a refund. An admin needs to review it under Cluster → Backups.',
  givenUp: (number: string) => `Order ${number} was discarded after a restore.`,
  stepGivenUp: 'A change to this order was discarded after a restore.',
  locked: 'Locked since the restore',
  shiftLocked: 'This shift has been locked since the restore or failover. Contact an admin.',
  tills: (names: readonly string[]) => `Seats sold at ${listOf(names)} may show as available`,
  tillsWhy:
    'The latest sales made there may be missing. You can keep selling, but avoid the seats on those receipts.',
  show: 'Show details',
  decide: 'Resolve',
}
