import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { PrintService } from '../paper'
import type { SellingService } from '../selling'
import type { SettingsService } from '../settings'
import type { StripeAccount } from '../stripe'
import { createReaderSettings } from './reader-settings'
import { createCardTerminal } from './service'

export type { CardTerminal } from './service'

type Needs = {
  selling: SellingService
  paper: PrintService
  stripe: StripeAccount
  settings: SettingsService
}

export const cardsCapability = capability({
  alsoIn: ['training'],
  async start(terminal: Terminal & Needs) {
    const { running, selling, paper, ownDir: dataDir } = terminal
    const cardTerminal = running.add(
      await createCardTerminal({ ...terminal, dataDir, print: paper.printLines }),
    )
    selling.onDone(cardTerminal.after)
    selling.consultReader(cardTerminal.atReader)
    return { cardTerminal, readerSettings: createReaderSettings(terminal) }
  },
  recover: ({ cardTerminal }) => cardTerminal.recover(),
  routes: ({ cardTerminal, readerSettings }): Routes<'cardTerminal'> => ({
    cardTerminal: {
      ...cardTerminal,
      ...readerSettings,
      desk: (_, signal) => cardTerminal.desk.follow(undefined, signal),
    },
  }),
})
