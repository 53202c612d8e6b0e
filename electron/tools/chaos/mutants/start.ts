import { whoStarts } from '../../../cluster/etcd/local/who-starts'
import { lostDisk, olderCopy, oneLeft } from './hunting'
import type { Mutant } from './mutant'

/** Mutants that start nodes which have lost acknowledged writes. */
export const startMutants: Record<string, Mutant> = {
  'empty-node-votes': {
    breaks: 'every node starts, also one that has lost its data, as if it began the cluster',
    hunting: lostDisk,
    start: {
      whoStarts: found => [
        ...found.filter(({ end }) => !end).map(({ node }) => ({ node, as: 'founder' as const })),
        ...found.filter(({ end }) => end).map(({ node }) => ({ node, as: 'member' as const })),
      ],
    },
  },
  'older-copy-votes': {
    breaks: 'a node starts with an older copy of its data, since nobody looks how far it had come',
    hunting: olderCopy,
    start: {
      whoStarts: (found, usedBefore) =>
        whoStarts(
          found.map(({ node, end }) => ({ node: { ...node, reached: undefined }, end })),
          usedBefore,
        ),
    },
  },
  'new-cluster-forced': {
    breaks: 'the node that is left starts alone, with what it knew to be confirmed (--force-new-cluster)',
    hunting: oneLeft,
    start: {
      goingOnWith: (name, nodes) =>
        nodes
          .filter(node => node.name === name)
          .map(node => ({ node, as: 'member', flags: ['--force-new-cluster'] })),
    },
  },
}
