import { count, isOne } from '../format'

const salesOf = (sales: number) => (isOne(sales) ? 'the last sale' : `the last ${count(sales)} sales`)

export const rescueText = {
  title: 'The nodes on this computer will not start',
  /** Some nodes have lost data. */
  missing: 'Data is missing on this computer',
  /** All nodes have lost their data. */
  gone: 'This venue’s data is no longer on this computer',
  intro: 'You cannot sell until this is fixed. Try these options in order. None of them deletes any data.',
  why: 'Node error messages',

  nodes: {
    title: 'Data on each node',
    node: 'Node',
    has: 'Data',
    data: { none: 'No data', older: 'An older copy', another: 'Another node’s data' },
    sales: (lacks: number | undefined) => {
      if (lacks === undefined) return 'Has data'
      return lacks === 0 ? 'Has all of this till’s sales' : `Missing ${salesOf(lacks)} from this till`
    },
    written: (at: string) => `Last written ${at}`,
  },

  again: {
    title: '1. Restart the nodes',
    about:
      'Try this if the computer was overloaded, or if you have freed up space on a full disk or reconnected a disk.',
    go: 'Restart nodes',
  },

  rebuild: {
    title: (node: string) => `2. Rebuild from ${node}`,
    about: (lacks: number | undefined) => {
      if (lacks === 0)
        return 'This node has all of this till’s sales. Its data will be copied to the other nodes.'
      const lost =
        lacks === undefined ? 'any sales that it never received' : `${salesOf(lacks)} from this till`
      return `This node’s data will be copied to the other nodes. The tills’ journals will then be used to recover ${lost}.`
    },
    busy: 'Checking the data on each node. This can take a few minutes.',
    go: 'Rebuild the nodes',
  },

  restore: {
    title: (number: number) => `${number}. Restore a backup`,
    about:
      'Use this if no node has usable data. Before restoring, you will see what is missing from the backup and how much can be recovered.',
    go: 'Choose a backup…',
  },

  anew: {
    open: 'Start a new venue instead…',
    title: 'Start a new venue',
    about:
      'Use this to set up a different venue on this computer. All of the old venue’s data, including its backups, will be moved to a subfolder of the data folder.',
    busy: 'Moving the old venue’s data.',
    go: 'Start a new venue',
  },
}
