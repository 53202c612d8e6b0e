import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Paper } from '../paper'
import type { Selling } from '../selling'
import { createCardTerminal } from './service'

export type { CardTerminal } from './service'

export const cardsCapability = capability({
  alsoIn: ['training'],
  async start(terminal: Terminal & { selling: Selling; paper: Paper }) {
    const { running, selling, paper, ownDir: dataDir } = terminal
    const cardTerminal = running.add(
      await createCardTerminal({ ...terminal, dataDir, print: paper.printLines }),
    )
    selling.onDone(cardTerminal.after)
    return { cardTerminal }
  },
  recover: ({ cardTerminal }) => cardTerminal.recover(),
  routes: ({ cardTerminal }): Routes<'cardTerminal'> => ({
    cardTerminal: { ...cardTerminal, desk: (_, signal) => cardTerminal.desk.follow(undefined, signal) },
  }),
})
