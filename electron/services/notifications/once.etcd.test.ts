import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { detailsOf } from '#shared/events/event-details'
import { gridPlan } from '#shared/testing/grid-plan'
import { put, remove } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { publishPlan } from '../../tools/testing/halls'
import { asProposed, putOnSale, saleOf } from '../../tools/testing/moving'
import { notifyingVenue } from '../../tools/testing/notifying'
import { openShift } from '../../tools/testing/shifts'
import { newSale } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { hourMs, minuteMs } from './cause'
import type { PrinterMonitor } from './troubles'

const {
  venue,
  tills,
  write,
  hold,
  sell,
  refund,
  letters,
  pass,
  fromNow,
  step,
  look,
  told,
  dying,
  notifierOf,
  serviceOf,
} = notifyingVenue()
const { eventId, hall } = smallVenue
const dayMs = 24 * hourMs
const both = ['ada', 'ben']
const staff = ['admin', 'cashier', 'manager']

const subscribe = (username: string, limit?: number) => serviceOf().subscribe({ username, eventId, limit })
const eventNow = async () =>
  keyspace.event.read((await venue.all(keyspace.event.key(eventId)))[0] ?? expect.fail())
async function edit(change: object) {
  const seen = detailsOf(await eventNow())
  await tills.north.events.edit(tills.north.seller, { eventId, seen, wanted: { ...seen, ...change } })
}

/** Ada has five orders, and Ben has a subscription. */
async function guests() {
  for (const slot of [0, 1, 2, 3, 4]) await sell(slot, 'ada')
  await subscribe('ben')
}

interface Trigger {
  title: string
  kind: string
  /** Who is notified, and which of them get an email. */
  hears?: string[]
  mailed?: string[]
  paper?: PrinterMonitor
  /** Sets up the venue, without yet causing a notification. */
  before(): Promise<unknown>
  cause(): unknown
}

const outOfPaper = { state: 'out-of-paper', system: 'linux', paperLow: true } as const
const presence = keyspace.presence.key('T03')
const beat = () =>
  put(presence, keyspace.presence.encode({ terminalId: 'T03', folder: 'x', clock: fromNow(0), beat: 1 }))

const triggers: Trigger[] = [
  {
    title: 'row 12: a customer is notified when tickets fall to their limit',
    kind: 'few-left',
    async before() {
      for (const username of both) await subscribe(username, 218)
      await sell(0)
      await hold(5)
    },
    cause: () => sell(1),
  },
  {
    title: 'row 22: subscribers and ticket holders are notified before an event’s date',
    kind: 'soon',
    before: () => guests().then(() => pass(6 * dayMs - hourMs)),
    cause: () => pass(2 * hourMs),
  },
  {
    title: 'row 23: a buyer is notified while a card payment is pending',
    kind: 'card-pending',
    async before() {
      const { selling, seller } = tills.north
      const payments = [{ method: 'card' as const, amountMinor: hall.adultMinor }]
      for (const [slot, buyer] of both.entries())
        await selling.beginPayment(seller, { ...(await hold(slot)), buyer, payments })
    },
    cause: () => pass(3 * minuteMs),
  },
  {
    title: 'a buyer is notified a day before an unpaid invoice is due',
    kind: 'invoice-due',
    async before() {
      const { selling, seller } = tills.north
      const to = { name: 'A School', street: 'Lane 1', postalCode: '1010', city: 'Town', country: 'AT' }
      for (const [slot, buyer] of both.entries())
        await selling.invoice(seller, { ...(await hold(slot)), buyer, to, dueAt: fromNow(4 * dayMs) })
      pass(3 * dayMs - hourMs)
    },
    cause: () => pass(2 * hourMs),
  },
  {
    title: 'a buyer is notified half way through a short reservation',
    kind: 'reservation-ends',
    async before() {
      const { selling, seller } = tills.north
      for (const [slot, buyer] of [...both, 'cashier'].entries()) {
        const sale = await hold(slot)
        await selling.reserve(seller, { ...sale, buyer, until: fromNow(hourMs) })
        if (slot === 2) await selling.releaseReservation(seller, { ...step(sale), why: 'let-go' })
      }
      pass(20 * minuteMs)
    },
    cause: () => pass(15 * minuteMs),
  },
  {
    title: 'subscribers without a ticket are notified a day before the sale ends',
    kind: 'sale-ends',
    async before() {
      for (const username of [...both, 'cashier']) await subscribe(username)
      await sell(0, 'cashier')
      await edit({ salesUntil: fromNow(2 * dayMs) })
    },
    cause: () => pass(dayMs + hourMs),
  },
  {
    title: 'guests and subscribers are notified of a new start',
    kind: 'rescheduled',
    before: () => guests().then(() => edit({ name: 'A Late Recital' })),
    cause: () => edit({ start: fromNow(9 * dayMs) }),
  },
  {
    title: 'guests and subscribers are notified of a cancellation, also after their refunds',
    kind: 'cancelled',
    async before() {
      await guests()
      await refund(await sell(9, 'cashier'))
      // By then the refund is too old to trigger a notification.
      pass(4 * dayMs)
    },
    async cause() {
      await tills.north.events.cancel(tills.north.seller, { eventId })
      await expect.poll(async () => (await eventNow()).cancellation?.done).toBe(true)
    },
  },
  {
    title: 'buyers are notified of a refund',
    kind: 'refunded',
    async before() {},
    async cause() {
      for (const [slot, buyer] of both.entries()) await refund(await sell(slot, buyer))
    },
  },
  {
    title: 'guests get what a manager writes to them',
    kind: 'circular',
    before: () => guests().then(() => sell(9, 'ben')),
    cause: () =>
      serviceOf().writeToGuests(tills.north.seller, {
        operationId: newId(),
        eventId,
        subject: 'Bridge',
        text: 'Closed.',
      }),
  },
  {
    title: 'guests are notified when a move gives them other seats',
    kind: 'reseated',
    async before() {
      const { halls, selling, seller } = tills.north
      // The performance is tomorrow, and its reminder must not be due yet.
      pass(-dayMs)
      await putOnSale(tills.north, 'hamlet', await publishPlan(halls, gridPlan({ rows: 3, seats: 4 })))
      for (const [slot, buyer] of [
        [0, 'ada'],
        [1, 'ada'],
        [2, 'ben'],
        [11, 'cashier'],
      ] as const) {
        const { wanted, payments } = saleOf('hamlet', [slot])
        const sale = newSale()
        await selling.hold(seller, { ...sale, wanted })
        await selling.commit(seller, { ...sale, buyer, payments })
      }
    },
    async cause() {
      const { halls, moves, seller, caughtUp } = tills.north
      const smaller = gridPlan({
        rows: 3,
        seats: 4,
        change: ({ seatId }) => (seatId.startsWith('s1-1-') ? null : undefined),
      })
      const to = { eventId: 'hamlet', plan: await publishPlan(halls, smaller, { layoutId: 'pit' }) }
      await caughtUp()
      const choices = asProposed(await moves.preview({ ...to, choices: [] }))
      await moves.move(seller, { ...to, operationId: newId(), choices })
    },
  },
  {
    title: 'the staff is notified when paper stays out',
    kind: 'paper-out',
    hears: staff,
    mailed: ['admin', 'manager'],
    paper: { desk: { current: { printer: outOfPaper, jobs: [] } }, look: async () => outOfPaper },
    async before() {},
    cause() {},
  },
  {
    title: 'the staff is notified of a till that falls silent, and not of one that is closed',
    kind: 'till-offline',
    hears: staff,
    mailed: ['admin', 'manager'],
    async before() {
      await write(beat())
      await write(remove(presence))
      await write(beat())
    },
    async cause() {
      pass(15_000)
      await write(remove(presence))
    },
  },
  {
    title: 'managers are notified of a shift that is open after its day',
    kind: 'shift-open',
    hears: ['admin', 'manager'],
    before: () => openShift(tills.north, 1, 0),
    cause: () => pass(26 * hourMs),
  },
  {
    title: 'admins are notified of an old backup',
    kind: 'backup-old',
    hears: ['admin'],
    before() {
      const { backup } = keyspace.config
      const last = {
        takenAt: fromNow(0),
        terminalId: 'T01',
        folder: '/backups',
        revision: 1,
        bytes: 1,
        keys: 1,
      }
      return write(put(backup.key(), backup.encode(last)))
    },
    cause: () => pass(27 * hourMs),
  },
]

it.each(triggers.map(trigger => [trigger.title, trigger] as const))(
  '%s, once, whichever till crashes',
  async (_title, { kind, hears = both, mailed = hears, paper, before, cause }) => {
    // A till only sees its own printer, so the printer case restarts the same till each time.
    const [north, south, request] = [
      tills.north,
      paper ? tills.north : tills.south,
      { ...(paper && { paper }) },
    ]
    const deaths = [dying(north, 'before', request), dying(south, 'after', request)]
    const survivors = [notifierOf(north, request), notifierOf(south, request)]
    await before()
    await look(...survivors)
    expect(await told()).toEqual({ inbox: [], mails: [] })

    await cause()
    if (hears !== both) {
      // Problems are only reported once they have persisted.
      await look(...deaths, ...survivors)
      pass(11 * minuteMs)
    }
    for (const notifier of deaths) await look(notifier)
    expect(deaths.map(({ hasDied }) => hasDied)).toEqual([true, true])
    expect((await told()).inbox).toHaveLength(1)

    await look(...survivors)
    await look(...survivors, notifierOf(north, request))
    expect(await told()).toEqual({ inbox: hears.map(username => `${username} ${kind}`), mails: mailed })
    expect((await letters()).map(({ mail }) => mail.username)).toEqual(mailed)
  },
)

const replaced = { shutOut: () => [{ id: 'bar', name: 'Bar', till: 'T03' }] }

async function fallSilent(notifier = notifierOf(tills.north)) {
  const { before, cause } = triggers.find(({ kind }) => kind === 'till-offline') ?? expect.fail()
  for (const step of [before, cause, () => pass(11 * minuteMs)]) {
    await step()
    await look(notifier)
  }
}

it('does not report a replaced computer as offline', async () => {
  await fallSilent(notifierOf(tills.north, replaced))
  expect(await told()).toEqual({ inbox: [], mails: [] })
})

it('takes the notice off the screen when the till is back', async () => {
  await fallSilent()
  const seen: (boolean | undefined)[] = []
  for await (const {
    notifications: [notice],
  } of serviceOf().follow('cashier', AbortSignal.timeout(30_000))) {
    if (seen.push(notice?.isRead) === 1) await write(beat())
    if (notice?.isRead) break
  }
  expect([seen[0], seen.at(-1)]).toEqual([false, true])
  await write(remove(presence))
})

it('takes the notice off the screen when the computer is replaced', async () => {
  await fallSilent()
  const service = serviceOf()
  service.askForShutOut(replaced.shutOut)
  for await (const _ of service.follow('cashier', undefined)) break
  expect(await service.list('cashier')).toMatchObject({ notifications: [{ isRead: true }] })
})

it('does not flash the notice at a user who signs in after the till is back', async () => {
  await fallSilent()
  await write(beat())
  const inboxes = serviceOf().follow('cashier', undefined)
  const { value: first } = await inboxes.next()
  await inboxes.return()
  await write(remove(presence))
  expect(first).toMatchObject({ notifications: [{ isRead: true }] })
})
