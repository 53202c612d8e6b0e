import { describe, expect, it } from 'vitest'
import { LocalClusterFailure } from './failure'
import { dataOf, whoStarts } from './who-starts'

/**
 * Builds node `n`. `reached` is its recorded log position (undefined if never recorded), and `index` is its actual
 * position (undefined if it has no log).
 */
function found(n: number, reached: number | undefined, index: number | undefined, memberId = `m${n}`) {
  const ports = { clientPort: 20_000 + n, peerPort: 20_100 + n }
  const note = reached === undefined ? {} : { memberId: `m${n}`, reached: { term: 2, index: reached } }
  return {
    node: { name: `node-${n}`, ...ports, ...note },
    end: index === undefined ? undefined : { memberId, last: { term: 2, index }, writtenAt: new Date(0) },
  }
}
const starting = (nodes: ReturnType<typeof found>[], usedBefore = true) =>
  whoStarts(nodes, usedBefore).map(({ node, as, isSpare }) => `${node.name} ${isSpare ? 'spare' : as}`)

describe('which nodes start', () => {
  it('starts all of them as founders of a new cluster, even after an interrupted first start', () => {
    const nothing = [1, 2, 3].map(n => found(n, undefined, undefined))
    expect(starting(nothing, false)).toEqual(['node-1 founder', 'node-2 founder', 'node-3 founder'])
    const begun = [found(1, undefined, 8), found(2, undefined, undefined), found(3, undefined, 5)]
    expect(starting(begun, false)).toEqual(['node-1 member', 'node-2 founder', 'node-3 member'])
  })

  it('excludes a node with no data, an older copy or another node’s data', () => {
    const whole = [found(1, 500, 501), found(3, 500, 500)]
    for (const other of [found(2, 500, undefined), found(2, 500, 499), found(2, 500, 700, 'm1')])
      expect(starting([...whole, other])).toEqual(['node-1 member', 'node-3 member'])
  })

  it('starts the most up-to-date nodes first, and makes the others wait for them', () => {
    const nodes = [found(1, 500, 510), found(2, 500, 500), found(3, 500, 511)]
    expect(starting(nodes)).toEqual(['node-3 member', 'node-1 member', 'node-2 spare'])
  })

  it('ranks a log with a later term above a longer log with an earlier term', () => {
    const { node, end } = found(1, 500, 700)
    expect(end && dataOf({ ...end, last: { term: 1, index: 700 } }, node)).toBe('older')
    expect(end && dataOf({ ...end, last: { term: 3, index: 490 } }, node)).toBe('whole')
  })

  it('starts no node if only a minority is intact, and reports the state of each', () => {
    const nodes = [found(1, 500, 501), found(2, 500, undefined), found(3, 500, 499)]
    expect(() => starting(nodes)).toThrow(
      new LocalClusterFailure(
        'data-lost',
        'At least 2 of 3 nodes must be intact to guarantee that no sales are missing. Currently, node-1 is intact, node-2 has no data, node-3 has outdated data.',
      ),
    )
  })

  it('treats a log as intact if an earlier release recorded no position', () => {
    const nodes = [found(1, undefined, 250), found(2, undefined, undefined), found(3, undefined, 197)]
    for (const usedBefore of [true, false])
      expect(starting(nodes, usedBefore)).toEqual(['node-1 member', 'node-3 member'])
  })

  it('does not create a new cluster for a venue whose data is missing', () => {
    const nothing = [1, 2, 3].map(n => found(n, undefined, undefined))
    expect(() => starting(nothing, true)).toThrow('The data for all nodes on this computer is missing.')
    const noted = [1, 2, 3].map(n => found(n, 500, undefined))
    expect(() => starting(noted, false)).toThrow('The data for all nodes on this computer is missing.')
  })

  it('does not count a node that has joined but is not a voter yet', () => {
    const nodes = [found(1, 500, 501), found(2, undefined, undefined), found(3, undefined, 40)]
    expect(starting(nodes)).toEqual(['node-1 member', 'node-3 spare'])
  })
})

it('classifies a node’s data', () => {
  const { node, end } = found(1, 500, 500)
  expect(dataOf(end, node)).toBe('whole')
  expect(dataOf(undefined, node)).toBe('none')
})
