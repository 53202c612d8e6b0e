import { languageFor } from '#shared/base/venue-languages'
import { catalogues } from '#shared/languages/all'
import { settingOf, venueCharges } from '../../../data/replica'
import { instantOf } from '../../../platform/clock'
import type { TerminalParts } from '../../../terminal/uses'
import type { PlaceChoice } from '../places/choose'
import type { PostingOptions } from '../posting'
import { type SaleDetails, sellAtOnceTxn } from '../sales/order-transactions'

export interface WaitingListOffer extends Pick<SaleDetails, 'orderId' | 'buyer' | 'language' | 'others'> {
  choice: PlaceChoice
  until: string
  customerPhone: string | undefined
}

/**
 * Reserves free places in the list's name, in one try. It needs neither journal nor tombstone: nobody is told that
 * it has failed, and `others` has the wish, so of all tries and their late copies only one succeeds.
 * @returns the revision of the reservation; undefined if something that it compares has changed
 */
export function reserveOffer(
  options: TerminalParts & PostingOptions,
  { choice, until, customerPhone, ...offer }: WaitingListOffer,
): Promise<number | undefined> {
  const { auditLog, connection, replica, terminalId, clock } = options
  return auditLog.inTurn(async () => {
    const at = instantOf(clock)
    const language = languageFor('books', settingOf(replica.state, 'venue')?.languages)
    const sale: Omit<SaleDetails, 'lines'> = {
      ...offer,
      terminalId,
      seller: terminalId,
      sellerName: catalogues[language].exportText.stored.waitingList,
      startedAt: at,
      at,
      currency: choice.currency,
      making: { status: 'reserved', until, customerPhone },
      discounts: [],
      charges: venueCharges(replica.state),
    }
    const step = sellAtOnceTxn(options, await auditLog.latest(), sale, choice)
    auditLog.forget()
    const result = await connection.txn(step.txn)
    const made = step.made(result)
    if (made) auditLog.written(made.sequences, result.revision)
    return made && result.revision
  })
}
