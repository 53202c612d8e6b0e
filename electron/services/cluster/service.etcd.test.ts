import { expect, it } from 'vitest'
import type { Topology, VenueComputer } from '#shared/computers/topology'
import type { NodeAgent } from '../../cluster/node-agent'
import { systemClock } from '../../platform/clock'
import { toldState } from '../../platform/told-state'
import { openPanel, untilKnown } from '../../tools/testing/cluster-panel'
import { eventually } from '../../tools/testing/patience'
import { topologyOf } from '../../tools/testing/topology'
import { workerCluster } from '../../tools/testing/worker-cluster'

it('records every change that the node agent reports, even between two polls and right after the first invitation', async () => {
  const cluster = await workerCluster()
  const updateOf = (house: Topology) => ({ house, names: {}, endpoints: [] })
  const agent = toldState(updateOf(topologyOf({ Office: {} })))
  using open = openPanel(cluster, 'T01', cluster.freshNamespace(), {
    home: {
      runBy: 'computers',
      nodeAgent: agent as unknown as NodeAgent,
      plannedPauseUntil: systemClock.monotonic() + 600_000,
    },
  })
  await untilKnown(open, 1)

  const drill: Partial<VenueComputer> = { node: 'stopped', isInDrill: true }
  for (const foyer of [{}, drill, {}]) {
    agent.set(updateOf(topologyOf({ Office: {}, Foyer: { role: 'copy', ...foyer } })))
    await new Promise(setImmediate)
  }

  await eventually(() =>
    expect(open.panel.state().events.map(({ is }) => is)).toEqual([
      'node-back',
      'drill',
      'now-copy',
      'computer-joined',
      'till-started',
    ]),
  )
})
