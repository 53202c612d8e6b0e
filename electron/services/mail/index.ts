import { v5 } from 'uuid'
import type { SecretStore } from '../../cluster/data-folder'
import { settingOf } from '../../data/replica'
import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Uses } from '../../terminal/uses'
import type { AfterRebooking, Cancelling } from '../cancelling'
import { readOrder } from '../orders'
import type { PrintService } from '../paper'
import type { OnHostedDone, SellingService } from '../selling'
import { mailChangedOrders } from './changed-orders'
import { typedAddressOf, typedMailsOf } from './order-address'
import { readerOf } from './readers'
import { sendOrder } from './send-order'
import { createMail } from './service'

/** Emails rebooked tickets to the address used for the original order. Later updates about the new order go there too. */
const mailOtherDate =
  (options: Uses<'connection' | 'replica' | 'auditLog' | 'clock' | 'terminalId' | 'log'>): AfterRebooking =>
  async (by, { orderId, earlierId }) => {
    try {
      const typed = await typedAddressOf(options.connection, earlierId)
      const { buyer: username, seller: shop } = await readOrder(options.connection, earlierId)
      const reader = await readerOf(options, { username, address: typed, shop })
      // The shop that vouches for the address did not create the new order.
      const address = reader.shop ? reader.address : typed
      const isMailed = typed || (reader.address && settingOf(options.replica.state, 'mail'))
      const operationId = v5(`${orderId} other date`, v5.URL)
      if (isMailed) await sendOrder(options, by, { orderId, operationId, address })
    } catch (err) {
      // The guest has the new tickets either way.
      options.log.warn(
        { 'event.action': 'mail-not-queued', err },
        'the tickets for a new date were not emailed',
      )
    }
  }

export { framed } from './compose'
export { letterParts } from './letter-parts'
export { addressOfOrder, envelopeFor, hasBounced, orderMailFor, typedMailsOf } from './order-address'
export { type EmailContent, type MailRecipient, type MailTemplate, mailKind } from './outbox'
export { addressFromShop, readerOf } from './readers'
export { dropLinkMails, sendOrder, sendOrders } from './send-order'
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
    terminal.cancelling.askForAddresses(orderIds => typedMailsOf(terminal.connection, orderIds))
    terminal.cancelling.onRebooked(mailOtherDate(terminal))
    for (const subscribe of [terminal.selling.onDone, terminal.onHostedDone])
      subscribe(mailChangedOrders(terminal))
    return {
      mail: createMail({ ...terminal, pdf: terminal.paper.pdf, codedTickets: terminal.paper.codedTickets }),
    }
  },
  backgroundJobs: ({ mail }) => mail.backgroundJobs,
  routes: ({ mail }): Routes<'mail'> => ({ mail }),
})
export { keyIn } from './compose'
