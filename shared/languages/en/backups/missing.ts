import { counted, isOne, listOf } from '../format'

/** The counter's strings about missing sales. */
export const missingText = {
  title: 'Missing sales',
  sales: (n: number) => counted(n, 'sale is missing', 'sales are missing'),
  kept: 'These customers have good tickets, and keep their places until an admin has decided.',
  tills: (names: readonly string[]) => `Places sold at ${listOf(names)} may look free`,
  tillsWhy: (n: number) =>
    `The cluster lost sales, and ${isOne(n) ? 'that till has' : 'those tills have'} not said yet what ${isOne(n) ? 'it' : 'they'} had sold. Start ${isOne(n) ? 'it' : 'them'}.`,
  show: 'Show them',
  decide: 'Decide',
  changed: 'changed',
}
