import { mailAddress } from '#shared/base/mail-address'
import type { Service } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { keptOf, settingOf } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import { caughtUp } from '../../terminal/caught-up'
import { found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { framed, readerOf } from '../mail'
import type { Orders } from '../orders'
import { guestsOf, ordersFor } from './guests'
import { blocksOf } from './letter'
import { wordingIn } from './wording'

/** A manager's emails to the customers of a performance. Each is stored under one key and delivered by the till on duty. */
export type Circulars = Service<'notifications', 'readership' | 'writeToGuests'>

export type CircularOptions = Uses<'connection' | 'replica' | 'auditLog' | 'clock'> & {
  orders: Pick<Orders, 'partiesAt'>
}

export function createCirculars(options: CircularOptions): Circulars {
  const { connection, replica, auditLog, clock } = options
  const eventNow = async (eventId: string) =>
    found((await caughtUp(options)).inventories.get(eventId)?.event?.value, 'event', eventId)

  async function blankLetter({ eventId, name, start }: Event) {
    const reader = await readerOf(options, {})
    const told = { is: 'circular', eventId, name, start, circularId: 'unwritten' } as const
    const subject = wordingIn(replica.state, reader.language).subject(told)
    const body = await blocksOf(options, { told, orders: [] }, reader)
    return { subject, body: framed({ subject, body }, reader, replica.state).body }
  }

  return {
    async readership({ eventId }) {
      const event = await eventNow(eventId)
      const orders = await ordersFor(connection, event)
      const readers = (await guestsOf(connection, orders)).filter(
        ({ address }) => mailAddress.safeParse(address).success,
      )
      const reached = new Set(readers.flatMap(guest => guest.orders))
      const others = orders.flatMap(order => (reached.has(order) ? [] : order.orderId))
      return {
        event,
        hasServer: settingOf(replica.state, 'mail') !== undefined,
        addresses: readers.length,
        unreached: (await options.orders.partiesAt(eventId, others))
          .map(({ order: { orderId, number }, name, phone }) => ({ orderId, number, name, phone }))
          .sort((a, b) => Number(!a.phone) - Number(!b.phone)),
        blank: await blankLetter(event),
        earlier: [...keptOf(replica.state, keyspace.circular).values()]
          .filter(circular => circular.eventId === eventId)
          .sort((a, b) => b.at.localeCompare(a.at)),
      }
    },

    async writeToGuests({ username: by }, { operationId, eventId, subject, text }) {
      await eventNow(eventId)
      const key = keyspace.circular.key(eventId, operationId)
      const letter = { eventId, circularId: operationId, subject, text, by, at: instantOf(clock) }
      await auditLog.administer({
        operationId,
        compare: [],
        success: [put(key, keyspace.circular.encode(letter))],
        entry: { actor: by, action: 'circular-written', subject: key, detail: { eventId } },
      })
    },
  }
}
