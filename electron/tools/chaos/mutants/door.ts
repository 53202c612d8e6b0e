import type { Hunting } from './hunting'
import { compares, isAbout } from './messages'
import type { Mutant } from './mutant'

/** Each door receives the other doors' scans with a delay. */
const crowdedDoors: Hunting = {
  faults: ['answers delayed'],
  operations: ['sell standing places at once', 'let a guest in'],
  thinkMs: 50,
  orders: 0,
  leastMs: 15_000,
}

export const doorMutants: Record<string, Mutant> = {
  'entry-without-compare': {
    hunting: crowdedDoors,
    ...compares('a door writes an entry without comparing it', compare => !isAbout('entry', compare)),
  },
  'hand-in-unchecked': {
    breaks: 'scans count as handed in although another door has changed their entry',
    hunting: crowdedDoors,
    edit: {
      file: 'services/door/link.ts',
      right: 'await write(writable, read)',
      wrong: '(await write(writable, read), true)',
    },
  },
  'scans-not-journalled': {
    breaks: 'a door keeps what it decided alone only in memory',
    hunting: { ...crowdedDoors, faults: ['terminals killed in silence'] },
    edit: { file: 'services/door/own-scans.ts', right: 'journal.append(line)', wrong: 'undefined' },
  },
}
