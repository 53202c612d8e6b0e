import { describe, expect, it } from 'vitest'
import { LocalClusterFailure } from './failure'
import { dataOf, whoStarts } from './who-starts'

/** A node by its number: what was noted of it, and where its log ends. Undefined: never noted, no log. */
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
  it('has all of them begin a new cluster, also where that was cut short', () => {
    const nothing = [1, 2, 3].map(n => found(n, undefined, undefined))
    expect(starting(nothing, false)).toEqual(['node-1 founder', 'node-2 founder', 'node-3 founder'])
    const begun = [found(1, undefined, 8), found(2, undefined, undefined), found(3, undefined, 5)]
    expect(starting(begun, false)).toEqual(['node-1 member', 'node-2 founder', 'node-3 member'])
  })

  it('leaves out who has no data, an older copy, or that of another node', () => {
    const whole = [found(1, 500, 501), found(3, 500, 500)]
    for (const other of [found(2, 500, undefined), found(2, 500, 499), found(2, 500, 700, 'm1')])
      expect(starting([...whole, other])).toEqual(['node-1 member', 'node-3 member'])
  })

  it('begins with those that know most, and has the others wait for them', () => {
    const nodes = [found(1, 500, 510), found(2, 500, 500), found(3, 500, 511)]
    expect(starting(nodes)).toEqual(['node-3 member', 'node-1 member', 'node-2 spare'])
  })

  it('takes the log of a later leader for further than a longer one of an earlier', () => {
    const { node, end } = found(1, 500, 700)
    expect(end && dataOf({ ...end, last: { term: 1, index: 700 } }, node)).toBe('older')
    expect(end && dataOf({ ...end, last: { term: 3, index: 490 } }, node)).toBe('whole')
  })

  it('starts nobody where only a minority has everything, and says what each has', () => {
    const nodes = [found(1, 500, 501), found(2, 500, undefined), found(3, 500, 499)]
    expect(() => starting(nodes)).toThrow(
      new LocalClusterFailure(
        'data-lost',
        'At least 2 of 3 nodes must be intact to guarantee that no sales are missing. Currently, node-1 is intact, node-2 has no data, node-3 has outdated data.',
      ),
    )
  })

  it('takes a log for whole where an earlier release noted nothing', () => {
    const nodes = [found(1, undefined, 250), found(2, undefined, undefined), found(3, undefined, 197)]
    for (const usedBefore of [true, false])
      expect(starting(nodes, usedBefore)).toEqual(['node-1 member', 'node-3 member'])
  })

  it('founds nothing over a venue whose data is gone', () => {
    const nothing = [1, 2, 3].map(n => found(n, undefined, undefined))
    expect(() => starting(nothing, true)).toThrow('The data for all nodes on this computer is missing.')
    const noted = [1, 2, 3].map(n => found(n, 500, undefined))
    expect(() => starting(noted, false)).toThrow('The data for all nodes on this computer is missing.')
  })

  it('does not count one that came to the cluster and has no vote yet', () => {
    const nodes = [found(1, 500, 501), found(2, undefined, undefined), found(3, undefined, 40)]
    expect(starting(nodes)).toEqual(['node-1 member', 'node-3 spare'])
  })
})

it('knows how the data of a node is', () => {
  const { node, end } = found(1, 500, 500)
  expect(dataOf(end, node)).toBe('whole')
  expect(dataOf(undefined, node)).toBe('none')
})
