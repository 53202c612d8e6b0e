import type { SecretKeeper } from '../../cluster/data-folder'
import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Cancelling } from '../cancelling'
import type { Paper } from '../paper'
import type { OnHostedDone, Selling } from '../selling'
import { mailChangedOrders } from './changed-orders'
import { mailOtherDate } from './other-date'
import { createMail } from './service'

export { framed } from './compose'
export { letterParts } from './letter-parts'
export { addressOfOrder, hasBounced, typedMailsOf } from './order-address'
export { type Letter, mailKind, type Reader, type Writer } from './outbox'
export { addressFromShop, readerOf } from './readers'
export { sendOrder, sendOrders } from './send-order'
export type { Mail } from './service'

export const mailCapability = capability({
  start(
    terminal: Terminal & {
      paper: Paper
      selling: Selling
      onHostedDone: OnHostedDone
      cancelling: Cancelling
      secrets: SecretKeeper | undefined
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
