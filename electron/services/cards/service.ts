import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { cardDeviceOf } from '#shared/cards/card-device'
import type { CardOutcome, CardTerminalSettings } from '#shared/cards/card-terminal'
import type { CardDesk } from '#shared/cards/contract'
import { Refusal } from '#shared/contract/refusals'
import type { ProcedureName, Service } from '#shared/contract/service'
import { openCard } from '#shared/orders/order-rules'
import { hasReceiptPrinter } from '#shared/paper/till-printers'
import type { AuditRecord } from '../../data/keyspace'
import { Feed, venueCurrency, venueOf } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { hostOf } from '../../terminal/hosted'
import { editTill } from '../../terminal/till-record'
import { trustedNowMs } from '../../terminal/trusted-date'
import type { TerminalParts } from '../../terminal/uses'
import { dayAt, venueToday } from '../../terminal/venue-day'
import { readOrder } from '../orders'
import type { DoneStep, SellingService } from '../selling'
import { type StripeAccount, venueMarkOf } from '../stripe'
import { recordDays } from './closed-days'
import { lastMovedAt, openDayMinor, reversible, withSignOf } from './day'
import { createInteracRefunds } from './interac'
import { type CardJournalEntry, isOwed, openCardJournal } from './journal'
import { recordsWithThisDevice, unconfirmedIn } from './last-steps'
import { moneyBackIn, paysBack } from './money-back'
import { createOwing } from './owing'
import { stripeReaderDriver } from './stripe-reader'
import { createTasks } from './tasks'
import { zvtDriver } from './zvt'

/** The card terminal that this till controls. It charges and refunds the amounts in orders. */
export interface CardTerminal
  extends Service<
    'cardTerminal',
    Exclude<ProcedureName<'cardTerminal'>, 'desk' | 'readers' | 'setReader' | 'presentTestCard'>
  > {
  readonly desk: Feed<CardDesk, CardDesk>
  /** The outcome of a charge. A task is written to disk before it is sent, so if there is no record, nothing was charged. */
  lastWord(paymentId: string): Promise<CardOutcome>
  /** What the journal knows about a payment that was sent to a Stripe reader. */
  atReader(paymentId: string): CardOutcome | undefined
  /** Sends a step's card refunds to the terminal in the background. */
  after(done: DoneStep): void
  /**
   * Handles work left unfinished by a crash: shows refunds as due, and records any end-of-day run. Call this after the
   * interrupted steps are settled. @throws ClusterFailure
   */
  recover(): Promise<void>
  close(): Promise<void>
}

export interface CardTerminalOptions extends TerminalParts {
  dataDir: string
  stripe: StripeAccount
  selling: Pick<SellingService, 'refundedByStripe'>
  /** Prints a receipt on the till's printer. @returns whether the receipt was printed */
  print(lines: readonly string[]): Promise<boolean>
}

/** After a lost response, the till queries the terminal four more times before asking the cashier. */
const pausesMs = [250, 1_000, 2_000, 4_000]
/** How often the till asks Stripe about an undecided task by itself. */
const askAgainMs = 20_000

/** Opens the journal of the card terminal's tasks. The terminal itself is not contacted until the first task. */
export async function createCardTerminal(options: CardTerminalOptions): Promise<CardTerminal> {
  const { connection, replica, terminalId, dataDir, clock, log } = options
  const journal = await openCardJournal(
    join(dataDir, 'cards.ndjson'),
    log,
    () => clock.now(),
    trustedNowMs(options),
  )
  const closing = new AbortController()
  const epoch = randomUUID()
  let changes = 0
  /** The last records from before start-up, kept until their card refunds have been sent to a page. */
  let beforeStart: AuditRecord[] = []
  const onChange = () => desk.publish(++changes, now())

  const till = () => replica.state.terminals.get(terminalId)
  const settings = () => (cardDeviceOf(till()) === 'driven' ? till()?.cardTerminal : undefined)
  const reader = () => (cardDeviceOf(till()) === 'reader' ? till()?.stripeReader : undefined)
  const readerDriver = (readerId: string) =>
    stripeReaderDriver({ call: options.stripe.call, readerId, closing: closing.signal })
  const undecided = () => journal.all().find(({ sentAfter }) => sentAfter?.intentId)?.taskId
  const driverOf = (terminal: CardTerminalSettings) =>
    zvtDriver(
      { ...terminal, printsAtTill: terminal.printsAtTill && hasReceiptPrinter(till()) },
      closing.signal,
    )
  const failed = (err: unknown) =>
    log.error(
      { 'event.action': 'card-terminal-failed', err },
      'could not record a card terminal’s transaction or pending refund',
    )
  const record = (entries: CardJournalEntry[]) =>
    void recordDays(options, entries, closing.signal).catch(error => closing.signal.aborted || failed(error))

  const owing = createOwing({ ...options, journal, onChange })
  const interac = createInteracRefunds({ ...options, journal, onChange })
  const receipts = createReceipts(options.print, onChange)
  const tasks = createTasks({
    journal,
    pausesMs,
    onChange,
    closing: closing.signal,
    driver(mark) {
      const [terminal, readerId] = [settings(), mark?.intentId ? mark.deviceId : reader()?.readerId]
      // A reader cannot report on a task of the ZVT terminal that it has replaced.
      if (readerId && mark && !mark.intentId)
        return { ...readerDriver(readerId), findOut: async () => ({ is: 'unknown' }) }
      if (readerId) return readerDriver(readerId)
      return terminal?.protocol === 'zvt' ? driverOf(terminal) : undefined
    },
    onReceipt(lines) {
      if (!reader()) receipts.add(lines)
      else if (reader()?.printsAtTill && hasReceiptPrinter(till()))
        receipts.add([venueOf(replica.state)?.name ?? '', venueToday(replica.state, clock), ...lines])
    },
    onDone(entry) {
      const { task, order } = entry
      if (task.does === 'charge' && order)
        readOrder(connection, order.orderId).then(owing.disowned).catch(failed)
      if (task.intentId) interac.record(entry).catch(failed)
      if (task.does === 'close-day') record([entry])
    },
  })
  const now = (): CardDesk => ({
    running: tasks.running(),
    undecided: undecided(),
    isSimulated: reader()?.isSimulated,
    unprinted: receipts.unprinted(),
    ...moneyBackIn(journal.all(), clock.now()),
  })
  const desk = new Feed<CardDesk, CardDesk>(() => ({ epoch, revision: changes, value: now() }))
  const asking = setInterval(() => {
    const taskId = undecided()
    if (taskId) tasks.outcome(taskId).catch(failed)
  }, askAgainMs).unref()

  async function chargeOf(orderId: string, paymentId: string) {
    const order = await readOrder(connection, orderId)
    const { number, status, currency } = order
    const card = openCard(order)
    // Only the till that requested the card payment can know whether the card was charged.
    if (card?.paymentId !== paymentId || hostOf(replica.state, card.askedAt ?? '') !== terminalId)
      throw new Refusal('ORDER_IS', { number, status })
    const metadata = reader() && { venue: venueMarkOf(replica.state), order: orderId, payment: paymentId }
    const task = {
      does: 'charge' as const,
      amountMinor: card.amountMinor,
      currency,
      ...(metadata && { metadata }),
    }
    return { taskId: paymentId, order: { orderId, number }, task }
  }

  const giveBack = (taskId: string): Promise<CardOutcome> =>
    tasks.run(taskId, async () => {
      const entry = journal.get(taskId)
      // Each kind of device can refund only its own payments.
      const isPossible =
        entry && Boolean(entry.task.intentId) === Boolean(reader()) && (await interac.isStillDue(entry))
      if (!isPossible || !isOwed(entry)) throw new Refusal('NOT_FOUND', { what: 'payment', id: taskId })
      if (entry.task.intentId) return entry
      return { ...entry, task: { ...entry.task, reverses: reversible(journal.all(), entry) } }
    })

  async function follow({ order, operationId, isUnattended }: DoneStep) {
    for (const { paymentId, status } of order.payments) if (status === 'declined') tasks.abort(paymentId)
    await owing.disowned(order)
    for (const taskId of await interac.dropSettled(order)) tasks.abort(taskId)
    if (!operationId || isUnattended) return
    if (reader()) for (const taskId of await interac.afterStep(order, operationId)) await giveBack(taskId)
    if (!settings()) return
    const taskIds = await owing.booked(order, operationId)
    // A cashier who records a refund as paid might already have refunded the card manually, so let the cashier decide.
    if (!paysBack(order, operationId)) for (const taskId of taskIds) await giveBack(taskId)
  }

  /** If the day is closed the next morning, the run still belongs to the evening whose payments it submits. */
  function closedBy({ username }: Actor) {
    const entries = journal.all()
    const movedAt = lastMovedAt(entries)
    const day = movedAt === undefined ? venueToday(replica.state, clock) : dayAt(replica.state, movedAt)
    return { tillMinor: openDayMinor(entries), day, by: username }
  }

  return {
    desk,
    after: done => void follow(done).catch(failed),
    async recover() {
      if (settings()) await owing.recover()
      else beforeStart = await recordsWithThisDevice(options)
      record(journal.all())
    },
    charge: ({ orderId, paymentId, once }) =>
      once && journal.get(paymentId)
        ? tasks.outcome(paymentId)
        : tasks.run(paymentId, () => chargeOf(orderId, paymentId)),
    outcome: ({ taskId }) => tasks.outcome(taskId),
    lastWord: async paymentId =>
      journal.get(paymentId) ? tasks.outcome(paymentId) : { is: 'not-done', why: 'lost' },
    atReader(paymentId) {
      const entry = journal.get(paymentId)
      if (!entry?.task.metadata) return undefined
      return entry.sentAfter || tasks.running()?.taskId === paymentId
        ? { is: 'unknown' }
        : entry.outcome?.is === 'done'
          ? entry.outcome
          : undefined
    },
    abort: async ({ taskId }) => tasks.abort(taskId),
    byPhone: async ({ taskId }) => tasks.byPhone(taskId),
    async refundAtReader({ username }, { orderId }) {
      const order = await readOrder(connection, orderId)
      for (const taskId of await interac.owe(order, username)) await giveBack(taskId)
    },
    giveBack: ({ taskId }) => giveBack(taskId),
    async givenByHand({ taskId }) {
      const entry = journal.get(taskId)
      if (!entry || !isOwed(entry) || tasks.running()?.taskId === taskId) return
      await journal.put({ ...entry, isByHand: true })
      onChange()
    },
    async unconfirmed() {
      const refunds = await unconfirmedIn(options, beforeStart)
      const isFirst = beforeStart.splice(0).length > 0
      return { refunds: isFirst ? refunds : [] }
    },
    printAgain: receipts.again,
    async endOfDay(by, { operationId: taskId }) {
      const currency = venueCurrency(replica.state)
      const task = { does: 'close-day' as const, amountMinor: 0, currency }
      const outcome = await tasks.run(taskId, async () => ({ taskId, task, closes: closedBy(by) }))
      const { tillMinor } = journal.get(taskId)?.closes ?? closedBy(by)
      return { outcome: withSignOf(tillMinor, outcome), currency, tillMinor }
    },
    settings: async () => ({ terminal: settings(), reader: reader() }),
    test: async ({ terminal }) =>
      tasks.running()
        ? { is: 'not-done', why: 'busy' }
        : driverOf(terminal).signOn(venueCurrency(replica.state)),
    async set(by, { operationId, terminal }) {
      await editTill(options, by, { operationId, terminalId }, till => ({
        value: { ...till, cardDevice: 'manual', cardTerminal: terminal, stripeReader: undefined },
        action: 'card-device-set',
        detail: { kind: terminal.protocol },
      }))
    },
    async close() {
      clearInterval(asking)
      closing.abort()
      await tasks.idle()
      await journal.close()
    },
  }
}

/** Prints a card terminal's receipts, and keeps any that failed to print until the till shuts down. */
function createReceipts(print: (lines: readonly string[]) => Promise<boolean>, onChange: () => void) {
  const unprinted: (readonly string[])[] = []
  async function add(lines: readonly string[]) {
    if (await print(lines).catch(() => false)) return
    unprinted.push(lines)
    onChange()
  }
  return {
    add: (lines: readonly string[]) => void add(lines),
    unprinted: () => unprinted.length,
    async again() {
      const all = unprinted.splice(0)
      onChange()
      await Promise.all(all.map(add))
    },
  }
}
