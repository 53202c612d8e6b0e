import type { Backup } from '../../../backups/contract'
import { count, isOne } from '../format'

/** A backup's state, shown after its time. */
function state({ found }: Backup): string {
  if (!found) return 'not verified yet'
  return found.violations > 0 ? 'with errors' : 'verified'
}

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
    about: 'If no node has good data. What the tills have sold since is recovered from their journals.',
    looking: 'Looking for backups…',
    none: 'There is no backup in this folder.',
    folder: 'Folder',
    wrong: 'Enter the full path, such as /mnt/backups or D:\\Backups.',
    look: 'Show',
    backup: 'Backup',
    option: (taken: string, backup: Backup) => `${taken}, ${backup.terminalId}, ${state(backup)}`,
    later: (sales: number) =>
      isOne(sales)
        ? 'This till has made 1 sale since then. Its journal has it, and it is recovered, too.'
        : `This till has made ${count(sales)} sales since then. Its journal has them, and they are recovered, too.`,
    busy: 'Restoring it. This can take some minutes.',
    go: 'Restore this backup',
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
