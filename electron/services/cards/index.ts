import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { PrintService } from '../paper'
import type { SellingService } from '../selling'
import { createCardTerminal } from './service'

export type { CardTerminal } from './service'

export const cardsCapability = capability({
  alsoIn: ['training'],
  async start(terminal: Terminal & { selling: SellingService; paper: PrintService }) {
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
