import type { SecretStore } from '../../cluster/data-folder'
import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Cancelling } from '../cancelling'
import type { PrintService } from '../paper'
import type { OnHostedDone, SellingService } from '../selling'
import { mailChangedOrders } from './changed-orders'
import { mailOtherDate } from './other-date'
import { createMail } from './service'

export { framed } from './compose'
export { letterParts } from './letter-parts'
export { addressOfOrder, hasBounced, typedMailsOf } from './order-address'
export { type EmailContent, mailKind, type MailRecipient, type MailTemplate } from './outbox'
export { addressFromShop, readerOf } from './readers'
export { sendOrder, sendOrders } from './send-order'
export type { MailService } from './service'

export const mailCapability = capability({
  start(
    terminal: Terminal & {
      paper: PrintService
      selling: SellingService
      onHostedDone: OnHostedDone
      cancelling: Cancelling
      secrets: SecretStore | undefined
    },
  ) {
    terminal.cancelling.onRebooked(mailOtherDate(terminal))
    for (const subscribe of [terminal.selling.onDone, terminal.onHostedDone])
      subscribe(mailChangedOrders(terminal))
    return { mail: createMail({ ...terminal, pdf: terminal.paper.pdf }) }
  },
  backgroundJobs: ({ mail }) => mail.backgroundJobs,
  routes: ({ mail }): Routes<'mail'> => ({ mail }),
})
export { keyIn } from './compose'
