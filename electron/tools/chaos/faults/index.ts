import { diskFaults } from './disks'
import type { ChaosFault } from './fault'
import { nodeFaults } from './nodes'
import { storeFaults } from './store'
import { tillFaults } from './tills'

/** Two series of faults run in parallel: one for the nodes and their store, one for the tills. */
export const series: Readonly<Record<'nodes' | 'tills', readonly ChaosFault[]>> = {
  nodes: [...nodeFaults, ...diskFaults, ...storeFaults],
  tills: tillFaults,
}
