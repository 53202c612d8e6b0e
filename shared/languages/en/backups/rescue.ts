import { count, isOne } from '../format'

const salesOf = (sales: number) => (isOne(sales) ? 'the last sale' : `the last ${count(sales)} sales`)

export const rescueText = {
  title: 'The nodes on this computer do not start',
  /** Some nodes have lost data. */
  missing: 'Data is missing on this computer',
  /** All nodes have lost their data. */
  gone: 'The data of this house is gone from this computer',
  intro: 'Nothing can be sold until this is mended. Try these in order. No data is ever deleted.',
  why: 'What the nodes say',

  nodes: {
    title: 'What the nodes have',
    node: 'Node',
    has: 'Its data',
    data: { none: 'No data', older: 'An older copy', another: 'The data of another node' },
    sales: (lacks: number | undefined) => {
      if (lacks === undefined) return 'Has data'
      return lacks === 0 ? 'Has every sale of this till' : `Without ${salesOf(lacks)} of this till`
    },
    written: (at: string) => `Last written ${at}`,
  },

  again: {
    title: '1. Start again',
    about:
      'Helps if the computer was busy, if its disk was full and has space again, or if a disk was not connected.',
    go: 'Start again',
  },

  rebuild: {
    title: (node: string) => `2. Go on with ${node}`,
    about: (lacks: number | undefined) => {
      if (lacks === 0) return 'It has every sale of this till. The other nodes copy what it has.'
      const lost = lacks === undefined ? 'sales that it never got' : `${salesOf(lacks)} of this till`
      return `The other nodes copy what it has. It lacks ${lost}: the journals of the tills have them, and they are recovered, too.`
    },
    busy: 'Checking the data of each node. This can take some minutes.',
    go: 'Rebuild the nodes',
  },

  restore: {
    title: (number: number) => `${number}. Restore a backup`,
    about: 'If no node has good data. You first see what the backup lacks, and how much of that comes back.',
    go: 'Choose a backup…',
  },

  anew: {
    open: 'Begin an empty house instead…',
    title: 'Begin an empty house',
    about:
      'For a computer that gets another house. Everything of the old one, its backups too, is moved to a folder of its own in the data folder.',
    busy: 'Moving the old house aside.',
    go: 'Begin an empty house',
  },
}
