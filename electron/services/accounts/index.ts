import { capability, type Terminal } from '../../terminal/capability'
import type { MailService } from '../mail'
import { codeWriter, passwordWriter } from './letter'
import { type AccountsOptions, createAccounts } from './service'

export type { AccountService } from './service'

/** This capability has no routes, because customers reach it through the kiosk and the API. */
export const accountsCapability = capability({
  start(terminal: Terminal & AccountsOptions & { mail: MailService }) {
    terminal.mail.addWriter(codeWriter(terminal))
    terminal.mail.addWriter(passwordWriter)
    return { accounts: createAccounts(terminal) }
  },
})
