import { beforeEach, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import { news } from '#shared/notifications/news'
import type { Order } from '#shared/orders/order'
import type { BackgroundJob } from '../../cluster/background-job'
import { ClusterFailure, type Connection, type Op } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace, type User } from '../../data/keyspace'
import { type Clock, systemClock } from '../../platform/clock'
import { readerOf } from '../../services/mail'
import { asText } from '../../services/mail/layout'
import { newsLetter } from '../../services/notifications/letter'
import { createNotifier } from '../../services/notifications/notifier'
import { createNotifications } from '../../services/notifications/service'
import type { SilentTillsOptions } from '../../services/notifications/silent-tills'
import type { PrinterMonitor } from '../../services/notifications/troubles'
import { quietLog as log } from './log'
import { cash, newSale, seats, type TestTerminal } from './terminal'
import { smallVenue } from './venue'
import { venueForEachTest } from './venue-for-each-test'

const noPrinter = { state: 'none', system: 'linux', paperLow: false } as const

interface NotifierRequest extends Pick<SilentTillsOptions, 'shutOut'> {
  connection?: Connection
  paper?: PrinterMonitor
  /** By default, the notifier runs only when the test triggers it. */
  hasTimers?: boolean
}

/** The small venue with two tills, two customers, three members of staff and a clock that the test controls. */
export function notifyingVenue() {
  const venue = venueForEachTest()
  let passedMs = 0
  const clock: Clock = {
    ...systemClock,
    now: () => Date.now() + passedMs,
    monotonic: () => performance.now() + passedMs,
  }
  const tills = {} as Record<'north' | 'south', TestTerminal>

  const caughtUp = () => Promise.all([tills.north.caughtUp(), tills.south.caughtUp()])
  const write = async (...success: Op[]) => {
    await venue.keys.txn({ compare: [], success })
    await caughtUp()
  }
  const person = (username: string, more: Partial<User> = {}) => {
    const user = {
      username,
      name: username,
      email: `${username}@example.org`,
      role: 'customer',
      state: 'active',
      ...more,
    } as const
    return put(keyspace.user.key(username), keyspace.user.encode(user))
  }

  beforeEach(async () => {
    passedMs = 0
    tills.north = await venue.start('T01', { clock })
    tills.south = await venue.start('T02', { clock })
    const staff = (['cashier', 'manager', 'admin'] as const).map(role => person(role, { role }))
    await write(person('ada'), person('ben', { language: 'de' }), ...staff)
  })

  const notifierOf = (till: TestTerminal, request: NotifierRequest = {}): BackgroundJob => {
    const { connection = till.connection, hasTimers = false } = request
    const { paper = { desk: { current: { printer: noPrinter, jobs: [] } }, look: async () => noPrinter } } =
      request
    const notifier = createNotifier({
      ...request,
      connection,
      replica: till.replica,
      terminalId: till.id,
      clock,
      log,
      paper,
    })
    if (hasTimers) notifier.begin()
    onTestFinished(notifier.close)
    return notifier
  }

  const hold = async (slot: number) => {
    const sale = newSale()
    await tills.north.selling.hold(tills.north.seller, { ...sale, wanted: seats(slot) })
    return sale
  }

  return {
    venue,
    tills,
    clock,
    write,
    person,
    hold,
    notifierOf,
    serviceOf: (till = tills.north) => createNotifications({ ...till, clock }),
    pass(ms: number) {
      passedMs += ms
    },
    fromNow: (ms: number) => new Date(clock.now() + ms).toISOString(),
    step: ({ orderId }: { orderId: string }) => ({ orderId, operationId: newId() }),
    async sell(slot: number, buyer?: string) {
      const sale = { ...(await hold(slot)), buyer, payments: cash(smallVenue.hall.adultMinor) }
      return (await tills.north.selling.commit(tills.north.seller, sale)).order
    },
    /** Refunds an order in full, in cash. */
    refund: ({ orderId, lines, totalMinor: amountMinor }: Order) =>
      tills.north.selling.refund(tills.north.seller, {
        orderId,
        operationId: newId(),
        places: lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot })),
        amountMinor,
        to: { method: 'cash' },
      }),
    /** Runs these notifiers concurrently. */
    async look(...notifiers: BackgroundJob[]) {
      await caughtUp()
      await Promise.all(notifiers.map(notifier => notifier.look()))
    },
    /** A notifier whose till crashes during the first delivery, either just before sending or before the response arrives. */
    dying(till: TestTerminal, when: 'before' | 'after', request: NotifierRequest = {}) {
      const death = { hasDied: false }
      let lastWrite: Promise<unknown> | undefined
      const txn: Connection['txn'] = async sent => {
        const isDelivery = sent.success.some(op => op.op === 'put' && keyspace.inbox.parts(op.key))
        const isAlive = !death.hasDied
        if (isAlive && !isDelivery) return till.connection.txn(sent)
        death.hasDied = true
        if (isAlive && when === 'after') lastWrite = till.connection.txn(sent)
        await lastWrite
        throw new ClusterFailure('outcome-unknown', 'the till has died')
      }
      return Object.assign(death, notifierOf(till, { ...request, connection: { ...till.connection, txn } }))
    },
    /** The notification emails as they would be sent now, keyed by address. */
    async letters() {
      await caughtUp()
      const sources = { ...tills.south, clock }
      const all = []
      for (const mail of (await venue.all(keyspace.mail.prefix())).map(keyspace.mail.read)) {
        const reader = await readerOf(sources, mail)
        const letter =
          mail.kind !== 'order' && (await newsLetter(sources, news.array().parse(mail.data), reader))
        if (letter)
          all.push({ ...letter, mail, to: reader.address?.toLowerCase() ?? '', text: asText(letter.body) })
      }
      return all.sort((a, b) => a.to.localeCompare(b.to))
    },
    /** Lists each notification as `username kind`, and each email's recipient. A key that was written twice appears twice. */
    async told() {
      const times = <T>(count: number, one: T) => Array.from({ length: count }, () => one)
      const inbox = (await venue.all(keyspace.inbox.prefix())).flatMap(kv => {
        const [username, id = ''] = keyspace.inbox.parts(kv.key) ?? []
        return times(kv.version, `${username} ${id.split('.')[0]}`)
      })
      const mails = (await venue.all(keyspace.mail.prefix())).flatMap(kv =>
        times(kv.version, keyspace.mail.read(kv).username),
      )
      return { inbox, mails }
    },
  }
}
