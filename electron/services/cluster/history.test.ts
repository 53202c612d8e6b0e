import { expect, it } from 'vitest'
import type { ClusterNode } from '#shared/cluster/contract'
import { History } from './history'

const second = 1_000
const node = (name: string, roundTripMs: number): ClusterNode => ({
  name,
  answers: true,
  votes: true,
  findings: [],
  roundTripMs,
})

it('keeps an hour of history per node at ten-second intervals, and drops a node that left', () => {
  const history = new History()
  const noteAt = (now: number, nodes: ClusterNode[]) => history.note(nodes, new Date(now).toISOString(), now)
  for (let now = 0; now <= 2 * 3_600 * second; now += second)
    noteAt(now, [node('node-1', now), node('node-2', 1)])
  const [first] = history.nodes
  expect(first?.points).toHaveLength(360)
  expect(first?.points.at(0)?.roundTripMs).toBe(3_610 * second)
  expect(first?.points.at(-1)).toMatchObject({ at: '1970-01-01T02:00:00.000Z', roundTripMs: 7_200 * second })

  noteAt(7_210 * second, [node('node-1', 2)])
  expect(history.nodes.map(({ name }) => name)).toEqual(['node-1'])
})
