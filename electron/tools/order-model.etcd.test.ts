import { existsSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { ApiKey } from '#shared/api/api-keys'
import { newId } from '#shared/base/ids'
import { listedOrder } from '#shared/door/listed-order'
import { amountOf, totalOf, turnoverMinor } from '#shared/drawers/figures'
import type { Posting } from '#shared/drawers/posting'
import { withEntries } from '#shared/orders/entries/index'
import { type AddedTax, addedTaxesIn, addedTaxMinor, taxable } from '#shared/orders/extras'
import { netRefunds } from '#shared/orders/gift-credit'
import type { Order } from '#shared/orders/order'
import { isSamePlace, keptLines } from '#shared/orders/order-rules'
import { startingMethod } from '#shared/orders/own-methods'
import { taxesIn } from '#shared/orders/taxes'
import { doorIdOf, ticketIdOf } from '#shared/orders/ticket-id'
import { sum } from '#shared/orders/worth'
import { auditKeyspace } from '../checks/audit/audit-keyspace'
import { moneyOf as auditedMoneyOf, moneyPosted } from '../checks/audit/reading/sums'
import { checkCopy } from '../checks/report-check'
import { allUnder } from '../cluster/etcd/all-under'
import type { Connection } from '../cluster/etcd/model'
import { put } from '../cluster/etcd/txn'
import { formatVersions, keyspace } from '../data/keyspace'
import { factsOf } from '../data/warehouse/facts/order-facts'
import { withCopyNow } from '../data/warehouse/read-now'
import { readReport } from '../data/warehouse/reports/read'
import { shownOrder } from '../services/api/shown-order'
import { type Random, seededRandom } from '../services/demo/venue/random'
import { byName } from '../services/door/comers'
import { storesEntries } from '../services/orders'
import { openStripe } from './chaos/stripe'
import { openChaosDoor } from './chaos/till/door'
import { operations } from './chaos/till/operations'
import type { ChaosOperation } from './chaos/till/operations/operation'
import { changeOfSeats } from './chaos/till/operations/orders'
import { aSale, hasSold } from './chaos/till/operations/steps'
import { makePollDue } from './chaos/till/operations/stripe'
import {
  isPossible,
  operationsNamed,
  perform,
  readOrdersInto,
  serialWindow,
} from './chaos/till/serial-window'
import { connectStripe } from './chaos/till/stripe'
import { venue as chaosVenue, openVenue } from './chaos/venue'
import { quietLog } from './testing/log'
import { memoryStore } from './testing/memory-store'
import { soaking } from './testing/seed'
import { closeShift, openShift } from './testing/shifts'
import { startTerminal } from './testing/terminal'
import { workerCluster } from './testing/worker-cluster'

/* Runs random sequences of every operation that writes an order, and checks the rules below after each step. */

const dayMs = 86_400_000
const firstNoon = Date.UTC(2040, 4, 7, 12)
const momentOf = (at: number) => ({ at, day: Math.floor(at / dayMs), weekday: 1, hour: 12 })

/** The non-zero totals by name. */
function totals(rows: readonly (readonly [name: unknown, minor: number])[]): Record<string, number> {
  const all = new Map<string, number>()
  for (const [name, minor] of rows) all.set(String(name), (all.get(String(name)) ?? 0) + minor)
  return Object.fromEntries([...all].filter(([, minor]) => minor !== 0))
}

/** An order with its entries, and its rows in the reporting database. */
const examined = (stored: Order) => ({ stored, order: withEntries(stored), facts: factsOf(stored, momentOf) })
type Examined = ReturnType<typeof examined>

const isTaken = ({ status }: Order['payments'][number]) => status !== 'pending' && status !== 'declined'
const sourceOf = ({ cameBefore, dueBy, method }: Order['refunds'][number]) =>
  cameBefore ? 'before' : (dueBy ?? method)

function expectNoSourceOverdrawn({ order }: Examined, before: Examined | undefined): void {
  const { entries = [], payments, refunds } = order
  for (const { funding, amountMinor } of entries) {
    expect(sum(Object.values(funding)), 'the funding of an entry').toBe(amountMinor)
    expect(Math.min(0, ...Object.values(funding)), 'negative funding').toBe(0)
  }
  const back = entries.filter(({ from, to }) => from === 'credit' && (to === 'due' || to === 'refunded'))
  const again = entries.filter(({ from, to }) => to === 'credit' && (from === 'due' || from === 'refunded'))
  for (const { paymentId, amountMinor } of payments) {
    const [backMinor = 0, againMinor = 0] = [back, again].map(some =>
      sum(some.map(({ funding }) => funding[paymentId] ?? 0)),
    )
    expect(backMinor - againMinor, 'refunded from one payment').toBeLessThanOrEqual(amountMinor)
  }
  // This part ignores the entries. It covers the refunds whose method no cashier chose.
  const isTraceable = payments.every(
    ({ corrected, method, reference }) => !corrected && (method !== 'gift' || reference?.startsWith('GIFT')),
  )
  for (const refund of isTraceable ? refunds.slice(before?.order.refunds.length) : []) {
    if (refund.status !== 'due') continue
    const source = sourceOf(refund)
    expect(
      amountOf(netRefunds(order).filter(other => other.status && sourceOf(other) === source)),
      `refunded or due as ${source}`,
    ).toBeLessThanOrEqual(
      amountOf(
        payments.filter(one => [one.method, one.refundTo].includes(source) && one.status === 'captured'),
      ),
    )
  }
}

function expectTicketsKept({ order, stored }: Examined, before: Examined): void {
  const ticketsOf = (one: Order) => new Map(keptLines(one).map(line => [ticketIdOf(line), line]))
  const [had, has] = [ticketsOf(before.order), ticketsOf(order)]
  expect(has.size, 'tickets with distinct ids').toBe(keptLines(order).length)
  for (const [id, line] of has)
    if (had.has(id)) expect(line.season?.holderId, 'the holder').toBe(had.get(id)?.season?.holderId)
  const { action = '' } =
    order.operations.length > before.order.operations.length ? (order.steps?.at(-1) ?? {}) : {}
  if (!['exchange', 'swap', 'reprint'].includes(action) && order.moves?.length === before.order.moves?.length)
    return
  const kept = ({ buyer, note, customerName, isForCollection }: Order) => [
    buyer,
    note,
    customerName,
    isForCollection,
  ]
  expect(kept(order), 'the buyer, note and collection').toEqual(kept(before.order))
  // Without entries, a ticket gets a new id at another performance.
  const byEvent = (tickets: typeof had) =>
    totals([...tickets.values()].map(({ eventId }) => [stored.entries ? '' : eventId, 1]))
  const [hadAt, hasAt] = [byEvent(had), byEvent(has)]
  if (stored.entries || Object.keys({ ...hadAt, ...hasAt }).length === 1)
    expect([...has.keys()].filter(id => had.has(id)).length, 'lasting ids').toBe(Math.min(had.size, has.size))
}

/** The money that has changed hands, by method, according to the order's payments and refunds. */
const moneyOf = ({ payments, refunds }: Order) => [
  ...payments
    .filter(one => isTaken(one) && one.status !== 'refunded')
    .map(one => [one.method, one.amountMinor + (one.roundingMinor ?? 0)] as const),
  ...refunds
    .filter(({ status }) => status !== 'due')
    .map(one => [one.method, -one.amountMinor - (one.roundingMinor ?? 0)] as const),
]

/** The figures that a Z report and the reports have in common. */
const reported = ({ facts: { tickets, goods, payments, strayCharges } }: Examined) => [
  ...[...payments, ...strayCharges].map(
    row =>
      [
        row.method === 'donation' ? 'turnover' : row.method,
        (row.method === 'donation' ? -1 : 1) * (row.amount_minor + row.rounding_minor),
      ] as const,
  ),
  ...tickets.flatMap(
    row =>
      [
        [row.event_id, row.quantity],
        ['turnover', row.paid_minor + row.due_minor],
        ['fees', row.fee_minor],
      ] as const,
  ),
  ...goods.map(row => ['turnover', row.paid_minor] as const),
  ...[...tickets, ...goods].map(row => ['tax', row.tax_minor] as const),
]

function expectPosted(now: Examined, before: Examined | undefined, postings: readonly Posting[]): void {
  const figures = totalOf(postings)
  expect(amountOf(figures.money), 'the balance of the postings').toBe(
    turnoverMinor(figures) + figures.roundingMinor + figures.heldMinor,
  )
  const posted = totals([
    ...figures.money.map(row => [row.method, row.amountMinor] as const),
    ...figures.tickets.map(row => [row.eventId, row.way === 'sold' ? row.count : -row.count] as const),
    ['turnover', turnoverMinor(figures)],
    ['fees', figures.feesMinor],
    ['tax', sum(figures.taxes.map(({ taxMinor }) => taxMinor)) + amountOf(figures.addedTaxes ?? [])],
  ])
  const earlier = before ? reported(before).map(([name, minor]) => [name, -minor] as const) : []
  expect(posted, 'the postings against the reports').toEqual(totals([...reported(now), ...earlier]))
  expect(
    totals([...(before ? auditedMoneyOf(before.stored) : []), ...moneyPosted(figures)]),
    'the postings against the order, as the audit reads it',
  ).toEqual(totals([...auditedMoneyOf(now.stored)]))
}

function expectAgreement({ order, facts }: Examined, shown: Awaited<ReturnType<typeof shownOrder>>): void {
  const { tickets, goods, deposits, payments, strayCharges } = facts
  const moved = [...payments, ...strayCharges]
  expect(
    totals(moved.map(row => [row.method, row.amount_minor + row.rounding_minor])),
    'the money by method',
  ).toEqual(totals(moneyOf(order)))
  const soldMinor =
    sum([...tickets, ...goods].map(row => row.paid_minor)) +
    sum(deposits.map(row => row.held_minor - row.due_minor))
  expect(soldMinor, 'the sales against the payments').toBe(sum(payments.map(row => row.amount_minor)))
  for (const row of tickets)
    expect(row.paid_minor + row.due_minor).toBe(
      row.price_minor - row.discount_minor + row.fee_minor + row.added_tax_minor,
    )
  const isSold = order.status === 'sold'
  expect(sum(tickets.map(row => row.quantity)), 'the tickets sold').toBe(isSold ? shown.tickets.length : 0)
  if (shown.tickets.length === 0)
    expect(sum(tickets.map(row => row.discount_minor)), 'the discounts left').toBe(0)
  if (
    isSold &&
    order.refunds.every(({ lines }) => lines.length === 0) &&
    !order.goods?.some(line => line.returnedIn)
  )
    expect(sum([...tickets, ...goods].map(row => row.tax_minor)), 'the tax on the receipt').toBe(
      amountOf([...taxesIn(order), ...addedTaxesIn(order)]),
    )
  expect(shown.returnedMinor, 'refunded, in the API').toBe(
    0 -
      sum(
        payments.map(row =>
          order.refunds.some(one => one.refundId === row.payment_id) ? Math.min(0, row.amount_minor) : 0,
        ),
      ) -
      amountOf(order.payments.filter(one => one.isCreditTakenBack)),
  )
  expect(shown.dueBackMinor, 'due back, in the API').toBe(
    sum(facts.orders.map(row => row.mischarged_minor)) -
      sum([...tickets, ...deposits].map(row => row.due_minor)),
  )
}

/** Below format version 6, only each day's money is final. A payment's method can be corrected on a later day. */
function pastOf({ facts }: Examined, today: number, isInFull: boolean) {
  const { tickets, goods, deposits, payments, strayCharges } = facts
  const rows = [...payments, ...strayCharges, ...(isInFull ? [...tickets, ...goods, ...deposits] : [])]
  return totals(
    rows
      .filter(({ day }) => day < today)
      .flatMap(row =>
        Object.entries(row).flatMap(([column, value]) =>
          /^(?!rounding|face).*_minor$|^quantity$/.test(column)
            ? [[`${row.day} ${'event_id' in row ? row.event_id : ''} ${column}`, Number(value)] as const]
            : [],
        ),
      ),
  )
}

/** Without entries, the refund of a charge that bought nothing is dated by the order's first `paid-back` step. */
const isRefundDayUnknown = ({ entries, payments, steps = [] }: Order) =>
  !entries &&
  payments.some(({ status }) => status === 'refunded') &&
  steps.filter(({ action }) => action === 'paid-back').length > 1

/** A sequence's format version, or `upgrade` to go from 5 to 6 halfway through. */
type Version = 5 | 6 | 'upgrade'

const newDay: ChaosOperation = { name: 'start a new day', weight: 1, can: hasSold, run: async () => {} }
const admit: ChaosOperation = {
  ...newDay,
  name: 'scan an order',
  can: window => hasSold(window) && !!window.door,
}
const all = [
  ...operations.filter(({ writes, isForStripe }) => writes || isForStripe),
  ...operationsNamed(
    'make a customer',
    'edit a price',
    'refund another till’s sale',
    'a supervisor’s word on a card',
  ),
  newDay,
  admit,
]
const makesOrder = ({ writes = [], name }: ChaosOperation) =>
  name === 'import an order' ||
  writes.some(writer => /^(selling|packs|holds)\.|waiting.enter|createOrder/.test(writer))
/** These bring features together or are seldom possible, so they are chosen more often. */
const boosted = [
  ...[
    changeOfSeats,
    newDay.name,
    admit.name,
    'import an order',
    'cancel any event',
    'reserve',
    'sell for an uncertain date',
  ],
  ...[
    'change a reservation',
    'split a reservation',
    'renew the season tickets',
    'pass an offer on',
    'erase a buyer',
  ],
]
const weightOf = (one: ChaosOperation) =>
  one.name === 'import an order' || one.name === 'fail a refund' || (one.isForStripe && makesOrder(one))
    ? 8
    : boosted.includes(one.name)
      ? 3
      : Math.min(one.weight, makesOrder(one) ? 1 : 3)

/** Every sequence starts with a customer. The few on a node also start with the steps that need the most preparation. */
const opening = (isOnNode: boolean) =>
  [
    'make a customer',
    ...(isOnNode
      ? [
          'sell a season ticket',
          'renew the season tickets',
          'make a customer',
          'merge two customers',
          'join the waiting list',
          'pass an offer on',
          'import an order',
        ]
      : []),
  ].flatMap(name => operationsNamed(name))

/** The names of the operations that have had an effect. */
const effects = new Set<string>()

const logged: unknown[] = []
beforeEach(() => void vi.spyOn(quietLog, 'error').mockImplementation(entry => void logged.push(entry)))
afterEach(() => vi.restoreAllMocks())

/** The journal books such a charge as due back, and as a deposit once the order is sold. */
const isHalfCharged = ({ status, payments }: Order) =>
  status === 'paying' && payments.some(one => one.status === 'captured' && !one.isDeposit)

/** Two methods of the venue's own, whose refund routes change from day to day. */
function ownMethods(pick: Random['pick']) {
  const { paymentMethods } = keyspace.config
  const methods = (['own:a', 'own:b'] as const).map(method => ({
    ...startingMethod('scheme', method, {
      name: `Scheme ${method}`,
      reference: 'Number',
      accountName: method,
    }),
    refundRoute: pick(['same', 'same', 'transfer', 'cash'] as const),
  }))
  return put(paymentMethods.key(), paymentMethods.encode({ methods }))
}

/** Opens a till whose clock moves only with its steps, and whose background jobs run only between them. */
async function openModel(connection: Connection, isOnNode: boolean, hasStripe: boolean) {
  let [nowMs, skippedMs, random, revision] = [firstNoon, 0, seededRandom(), 0]
  const clock = { now: () => ++nowMs, monotonic: () => performance.now() + skippedMs, after: () => () => {} }
  const stripe = hasStripe ? await openStripe(connection, () => nowMs) : undefined
  const dataDir = await mkdtemp(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'box-office-model-'))
  const terminal = await startTerminal(
    { connection: () => connection },
    {
      namespace: '',
      dataDir,
      clock,
      version: '0.12.0',
      random: () => random.next(),
      ...(stripe && { stripeAt: stripe.access.url }),
    },
  )
  const door = isOnNode ? await openChaosDoor(terminal) : undefined
  const window = Object.assign(serialWindow(terminal), { door, standIn: stripe?.standIn })
  logged.length = 0
  const orders = new Map<string, Examined>()
  const admitted = new Set<string>()
  const today = () => momentOf(nowMs).day
  let shift = isOnNode ? await openShift(terminal, 1, 100_00) : undefined
  let journal: unknown[] = []
  /** Imports bring history, and a corrected payment method is booked on the day of the payment. */
  let isPastRewritten = false
  let addsTax: boolean | undefined

  async function setCharges({ pick }: Random) {
    const { selling, charges, articles } = keyspace.config
    const { state } = terminal.replica
    const hasExtras = storesEntries(state) && pick([true, true, false])
    // A venue seldom changes its kind of tax.
    addsTax = storesEntries(state) && pick([addsTax ?? true, addsTax ?? true, addsTax ?? false, !addsTax])
    const vat = (basisPoints: number) =>
      addsTax || basisPoints === 0 ? undefined : { name: 'VAT', basisPoints }
    const added = (...rates: number[]) =>
      addsTax
        ? rates.map(
            (rate, n): AddedTax => ({
              account: n ? 'tax2' : 'tax',
              name: `Tax ${n}`,
              rate,
              on: n ? ['tickets', 'fees2'] : [...taxable.options],
            }),
          )
        : undefined
    const plainFee = { name: 'Fee', perTicketMinor: 75, currency: 'EUR' }
    const fee = pick([undefined, plainFee])
    const second = {
      ...plainFee,
      name: 'Levy',
      perTicketMinor: 1_33,
      isRefunded: pick([true, false]),
      tax: vat(pick([0, 2_100])),
    }
    const own = { tax: vat(260), addedTaxes: added(pick([0, 41_250])), fee }
    const settings = {
      holdTtlMs: 60_000,
      correctWithinMs: 9 * dayMs,
      tax: vat(pick([0, 700, 1_900])),
      addedTaxes: pick([added(88_750), added(50_000, 99_750)]),
      fee,
      secondFee: hasExtras ? second : undefined,
      roundsEuro: pick([true, false]),
    }
    const merchandise = chaosVenue.articles.map(article =>
      addsTax ? { ...article, tax: undefined } : article,
    )
    const productions = pick([{}, {}, { 'a-reading': own }])
    await connection.txn({
      compare: [],
      success: [
        put(selling.key(), selling.encode(settings)),
        put(charges.key(), charges.encode({ productions })),
        ...(storesEntries(terminal.replica.state) ? [ownMethods(pick)] : []),
        put(articles.key(), articles.encode({ articles: merchandise })),
      ],
    })
    await terminal.caughtUp()
  }

  /** Closes the shift, and checks the Z reports, the reports and the accounting journal. */
  async function closeDay(isInFull: boolean) {
    if (!shift) return
    await closeShift(terminal, shift, { EUR: 100_00 })
    expect((await auditKeyspace(connection)).violations).toEqual([])
    await withCopyNow(connection, quietLog, async copy => {
      async function until(day: number) {
        const days = { from: '1970-01-01', until: new Date(day * dayMs).toISOString().slice(0, 10) }
        const rows = await readReport(copy.store, 'journal', { ...days, currency: 'EUR' })
        return totals(rows.map(([on, account, rate, minor]) => [`${on} ${account} ${rate}`, Number(minor)]))
      }
      const [lastDay, lastRows] = journal
      if (isInFull && lastRows && !isPastRewritten)
        expect(await until(Number(lastDay)), 'the journal of earlier days').toEqual(lastRows)
      ;[journal, isPastRewritten] = [
        [today(), await until(today())],
        window.sold.some(({ order }) => isHalfCharged(order)),
      ]
      expect((await checkCopy(connection, copy)).differences).toEqual([])
    })
  }

  async function scan() {
    if (!door) return
    const { order } = aSale(window)
    door.list.takeOrder(listedOrder(order, undefined))
    for (const line of keptLines(withEntries(order))) {
      const { eventId } = line
      const request = { scanId: newId(), eventId, way: 'in', how: 'name', by: 'usher' } as const
      const [verdict] = await door.decide(
        request,
        byName(door.list, { ...order, eventId, ticketIds: [doorIdOf(line)] }),
      )
      if (verdict?.result !== 'admitted') continue
      const ticket = `${order.orderId} ${ticketIdOf(line)} ${eventId}`
      expect(admitted.has(`${ticket} ${today()}`), 'admitted twice').toBe(false)
      admitted.add(`${ticket} ${startOf(eventId)}`).add(`${ticket} ${today()}`)
    }
    // On a busy machine, the door decides without waiting for the cluster.
    await door.handedIn()
  }

  const startOf = (eventId: string) => terminal.replica.state.inventories.get(eventId)?.event?.value.start

  /** A scanned ticket leaves its seat only with approval. After a postponement to another day, it is unused again. */
  function expectScannedKept({ order }: Examined, before: Examined) {
    for (const line of keptLines(before.order))
      if (
        admitted.has(`${order.orderId} ${ticketIdOf(line)} ${line.eventId} ${startOf(line.eventId)}`) &&
        ['exchange', 'refund', 'void'].includes(order.steps?.at(-1)?.action ?? '')
      )
        expect(
          keptLines(order).some(kept => isSamePlace(kept, line)),
          'a scanned ticket is kept',
        ).toBe(true)
  }

  async function check(operation: ChaosOperation, isInFull: boolean, isApproved: boolean) {
    const written = async (prefix: string) =>
      (await allUnder(connection, prefix)).filter(kv => kv.modRevision > revision)
    const records = (await written('audit:')).map(kv => keyspace.audit.read(kv))
    const changed = new Set((await written('order:')).map(({ key }) => key))
    const isImport = operation.writes?.some(writer => /^imports\.(bring|takeBack)/.test(writer))
    isPastRewritten ||= !!isImport || operation.name === 'correct a payment'
    if (changed.size > 0 || records.length > 0) effects.add(operation.name)
    for (const { order: stored } of window.sold) {
      const key = keyspace.order.key(stored.orderId)
      if (!changed.has(key)) continue
      const [before, now] = [orders.get(key), examined(stored)]
      orders.set(key, now)
      if (!isInFull) expect(stored.entries, 'entries below version 6').toBeUndefined()
      expectNoSourceOverdrawn(now, before)
      expectAgreement(
        now,
        await shownOrder(terminal, { name: 'shop', task: 'read' } as unknown as ApiKey, stored),
      )
      if (isImport) continue
      expectPosted(
        now,
        before,
        records.flatMap(({ subject, posting }) => (subject === key && posting) || []),
      )
      if (!isRefundDayUnknown(stored))
        expect(pastOf(now, today(), isInFull), 'earlier days').toEqual(
          before ? pastOf(before, today(), isInFull) : {},
        )
      if (before) expectTicketsKept(now, before)
      if (before && !isApproved) expectScannedKept(now, before)
    }
    revision = terminal.replica.state.revision
  }

  /** Skips the job's pauses after failures. */
  async function lookAtStripe() {
    skippedMs += 5 * 60_000
    await terminal.caughtUp()
    await terminal.paymentsJob.look()
  }

  return {
    window,
    setCharges,
    closeDay,
    /** Makes a first sale, so that the following steps have a Stripe payment to work on. */
    async startStripe(seed: number, isChecked: boolean) {
      if (!stripe) return
      await connectStripe(terminal, stripe.access)
      const sales = operationsNamed('sell through a link', 'sell at a Stripe reader')
      await this.step(seededRandom(seed, 'stripe').pick(sales), seed, true, isChecked)
    },
    /** The last step of every sequence. */
    settling: {
      name: 'let Stripe settle',
      weight: 0,
      async run() {
        if (!stripe || !terminal.stripe.hasKey()) return
        const { violations } = await stripe.settle(() => makePollDue(terminal).then(lookAtStripe))
        expect(violations, 'Stripe against the orders').toEqual([])
      },
    },
    async step(operation: ChaosOperation, seed: number, isInFull: boolean, isChecked: boolean) {
      window.random = seededRandom(seed)
      random = seededRandom(seed, 'places')
      Math.random = random.next
      const isApproved =
        admitted.size === 0 || seed % 2 === 0 || !operation.writes?.[0]?.startsWith('orders.')
      window.terminal = isApproved
        ? terminal
        : { ...terminal, seller: { ...terminal.seller, approvedBy: undefined } }
      if (operation === newDay) {
        await closeDay(isInFull)
        nowMs += window.random.pick([1, 1, 4]) * dayMs
        await setCharges(window.random)
        shift &&= await openShift(terminal, 1, 100_00)
      }
      await (operation === admit ? scan() : perform(window, operation))
      for (const job of [terminal.events.cancellations, terminal.moves.finishing, terminal.offering]) {
        if (isOnNode) await terminal.caughtUp()
        await job.look()
      }
      // The till sometimes hears of a change at Stripe only after further steps.
      if (stripe && operation.isForStripe && seed % 3 > 0) await makePollDue(terminal)
      if (stripe) await lookAtStripe()
      await terminal.caughtUp()
      expect(logged.splice(0), 'the errors of background jobs').toEqual([])
      if (terminal.replica.state.revision === revision) return false
      await readOrdersInto(window)
      if (isChecked) await check(operation, isInFull, isApproved)
      else revision = terminal.replica.state.revision
      return true
    },
    async [Symbol.asyncDispose]() {
      await door?.own.close()
      await terminal[Symbol.asyncDispose]()
      await stripe?.[Symbol.asyncDispose]()
      await rm(dataDir, { recursive: true })
    },
  }
}

interface Sequence {
  /** Chooses the venue's charges, and the operations that the sequence leaves out. */
  venue: number
  /** Each seed chooses one of the operations that are possible at that point, and its details. */
  steps: number[]
}

/** What an order holds, regardless of the seats. While two runs agree on this, they must agree on the refunds. */
function holdingsOf(stored: Order) {
  const order = withEntries(stored)
  const kept = keptLines(order)
  const lines = order.lines.toSorted((a, b) => (ticketIdOf(a) < ticketIdOf(b) ? -1 : 1))
  // An added ticket's id comes from its seat, so two runs may sort it differently among tickets of the same price.
  // The tickets that exchanges added are therefore also matched by the order in which they were added.
  const { entries = [], exchanges = [] } = order
  const sales = entries.filter((entry, n) => entries.findIndex(({ ticket }) => ticket === entry.ticket) === n)
  const added = sales.filter(({ step, ticket }) => ticket && exchanges.some(one => one.operationId === step))
  return [
    lines.map(line => added.findIndex(({ ticket }) => ticket === ticketIdOf(line))),
    order.status,
    order.totalMinor,
    order.payments.map(one => [one.method, one.amountMinor, one.status]),
    lines.map(line => [line.eventId, line.eventStart, line.priceMinor, line.offMinor, kept.includes(line)]),
    // Added tax is rounded once per sale, so two runs may return tickets of the same price that cost a cent apart.
    lines.map(line => kept.includes(line) || addedTaxMinor([line])),
  ]
}

const summaryOf = ({ status, lines, payments, refunds }: Order) =>
  [
    status,
    lines.map(line => `${line.eventId} ${line.priceMinor}`),
    'paid',
    payments.map(one => `${one.method} ${one.amountMinor}`),
    'refunds',
    refunds.map(one => `${sourceOf(one)} ${one.amountMinor}`),
  ].join(' | ')

/** @param chosen repeats these operations without the checks, and skips the steps that have none */
async function play(
  open: () => Promise<Connection>,
  version: Version,
  { venue, steps }: Sequence,
  isOnNode: boolean,
  chosen?: (ChaosOperation | undefined)[],
) {
  const connection = await open()
  await using model = await openModel(connection, isOnNode, version !== 5 && (isOnNode || venue % 3 === 0))
  const { window } = model
  const random = seededRandom(venue)
  await model.setCharges(random)
  for (const [n, operation] of opening(isOnNode).entries())
    await model.step(operation, venue + n, version === 6, !chosen)
  // Leaving out many operations makes the others meet more often.
  const weights = all.map(one => (random.below(3) === 0 && !isOnNode ? 0 : weightOf(one)))
  const played = []
  const story: string[] = []
  let isInFull = version === 6
  try {
    if (version === 6) await model.startStripe(venue, !chosen)
    for (const [n, seed] of steps.entries()) {
      if (version === 'upgrade' && n === steps.length >> 1) {
        const { level } = keyspace.config
        await connection.txn({
          compare: [],
          success: [put(level.key(), level.encode({ level: formatVersions.entries }))],
        })
        await window.terminal.replica.reached((await connection.range('', '\0', { limit: 1 })).revision)
        await model.startStripe(seed, !chosen)
        story.push('upgrade')
        isInFull = true
      }
      const { next } = seededRandom(seed, 'operation')
      const crowding = window.sold.length === 0 ? 100 : (isOnNode ? 2 : 0.3) / window.sold.length
      // Each operation draws a waiting time, so a step keeps its operation when shrinking removes others.
      const inTurn = all
        .map((one, at) => ({
          one,
          wait: -Math.log(next()) / ((weights[at] ?? 0) * (makesOrder(one) ? crowding : 1)),
        }))
        .sort((a, b) => a.wait - b.wait)
      const operation = chosen ? chosen[n] : inTurn.find(({ one }) => isPossible(window, one))?.one
      story.push(`${operation?.name}`)
      const hasWritten = operation && (await model.step(operation, seed, isInFull, !chosen))
      const orders = window.sold.map(({ order }) => order)
      story.push(
        [story.pop(), ...window.refusals.splice(0), ...(hasWritten ? orders.map(summaryOf) : [])].join(
          '\n    ',
        ),
      )
      played.push({ operation, orders })
    }
    await model.step(model.settling, venue, isInFull, !chosen)
    await model.closeDay(isInFull)
  } catch (error) {
    const last = window.sold.map(({ order }) => summaryOf(order))
    throw new Error([...story, ...last].join('\n'), { cause: error })
  }
  return { played, story }
}

const sequences = (minLength: number, maxLength: number) => {
  const seed = fc.noBias(fc.noShrink(fc.nat()))
  return fc.record({ venue: seed, steps: fc.array(seed, { minLength, maxLength, size: 'max' }) })
}
const versions: Version[] = [6, 5, 'upgrade']
const firstVersion = (version: Version) => (version === 6 ? formatVersions.entries : formatVersions.changes)

describe('random sequences of all order operations', () => {
  const numRuns = Math.ceil(
    Number(process.env.TICKETCD_SEQUENCES ?? (soaking ? 100_000 : 60)) / versions.length,
  )

  it.each(versions)(
    'keep the rules in memory at version %s',
    { timeout: 180_000 + numRuns * 2_000 },
    async version => {
      effects.clear()
      const empty = memoryStore()
      await openVenue(empty, 0, firstVersion(version), firstNoon)
      const kvs = await allUnder(empty, '')
      const open = async () => memoryStore(kvs)
      await fc.assert(
        fc.asyncProperty(sequences(1, 36), async sequence => {
          const { played, story } = await play(open, version, sequence, false)
          const chosen = played.map(({ operation }) =>
            operation?.name === changeOfSeats ? undefined : operation,
          )
          if (
            chosen.every(Boolean) ||
            !played.at(-1)?.orders.some(({ refunds, exchanges }) => refunds.length > 0 && exchanges)
          )
            return
          const twin = await play(open, version, sequence, false, chosen)
          for (const [n, { orders }] of played.entries()) {
            const both = [orders, twin.played[n]?.orders ?? []]
            const [held, heldInTwin] = both.map(some => JSON.stringify(some.map(holdingsOf)))
            if (held !== heldInTwin) break
            const [refunded, refundedInTwin] = both.map(some =>
              some.map(({ refunds }) => totals(refunds.map(one => [sourceOf(one), one.amountMinor]))),
            )
            expect(refunded, `the refunds without the changes of seats, after\n${story.join('\n')}`).toEqual(
              refundedInTwin,
            )
          }
        }),
        { numRuns, seed: (fc.readConfigureGlobal().seed ?? 0) * 3 + versions.indexOf(version) },
      )
      const idle = all
        .filter(
          ({ name, writes, isForStripe }) => writes && !effects.has(name) && !(isForStripe && version === 5),
        )
        .map(({ name }) => name)
      // Nothing needs settling here, two operations wait for version 6, and a short run may miss the rarest ones.
      expect(idle.length, `operations without an effect: ${idle}`).toBeLessThan(
        numRuns > 2_000 ? 4 : all.length / 3,
      )
    },
  )

  it.each(soaking ? versions : versions.slice(-1))(
    'keep the rules on a node at version %s',
    { timeout: 1_800_000 },
    async version => {
      const cluster = await workerCluster()
      async function open() {
        const connection = cluster.connection(cluster.freshNamespace())
        await openVenue(connection, 0, firstVersion(version), firstNoon)
        return connection
      }
      await fc.assert(
        fc.asyncProperty(
          sequences(40, 40),
          async sequence => void (await play(open, version, sequence, true)),
        ),
        {
          numRuns: soaking ? 20 : 1,
          endOnFailure: true,
          seed: (fc.readConfigureGlobal().seed ?? 0) * 3 + versions.indexOf(version),
        },
      )
    },
  )
})
