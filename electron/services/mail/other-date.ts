import { v5 } from 'uuid'
import { settingOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import type { AfterRebooking } from '../cancelling'
import { readOrder } from '../orders'
import { typedAddressOf } from './order-address'
import { readerOf } from './readers'
import { sendOrder } from './send-order'

/** Emails rebooked tickets to the address used for the original order. Later updates about the new order go there too. */
export const mailOtherDate =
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
