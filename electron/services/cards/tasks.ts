import { setTimeout as sleep } from 'node:timers/promises'
import type { CardOutcome, CardStatus } from '#shared/cards/card-terminal'
import type { CardDesk } from '#shared/cards/contract'
import type { CardListener, CardTraceMark, Driver } from './driver'
import type { CardJournal, CardJournalEntry } from './journal'

export interface TasksOptions {
  journal: CardJournal
  /** The card terminal configured for this till, if any, or the one that can report on the task sent after `mark`. */
  driver(mark?: CardTraceMark): Driver | undefined
  /** The delays between queries to a terminal whose response was lost. */
  pausesMs: readonly number[]
  closing: AbortSignal
  onReceipt(lines: string[]): void
  onChange(): void
  /** Called when the terminal has completed a task. */
  onDone(entry: CardJournalEntry): void
}

type CardTaskRequest = Omit<CardJournalEntry, 'at'>
type Signals = Record<'abort' | 'byPhone', AbortSignal>

interface RunningCardTask {
  taskId: string
  status: CardStatus
  abort: AbortController
  byPhone: AbortController
  outcome: Promise<CardOutcome>
}

const unknown = { is: 'unknown' } as const

/**
 * Runs a card terminal's tasks one at a time, each at most once. A task is written to disk before it is sent. A terminal
 * reports only its last transaction, so nothing is sent until the previous task's outcome is known.
 */
export function createTasks(options: TasksOptions) {
  const { journal, driver, pausesMs, closing, onReceipt, onChange, onDone } = options
  let running: RunningCardTask | undefined

  const show = (status: CardStatus) => {
    if (running) running.status = status
    onChange()
  }
  const listener: CardListener = { status: show, receipt: onReceipt }

  function alone(taskId: string, work: (signals: Signals) => Promise<CardOutcome>): Promise<CardOutcome> {
    const [abort, byPhone] = [new AbortController(), new AbortController()]
    const outcome = work({ abort: abort.signal, byPhone: byPhone.signal }).finally(() => {
      running = undefined
      onChange()
    })
    running = { taskId, status: 'connecting', abort, byPhone, outcome }
    onChange()
    return outcome
  }

  async function ended(entry: CardTaskRequest, outcome: CardOutcome): Promise<CardOutcome> {
    // If this write fails, the page still gets the outcome, and the terminal is queried again at the next start-up.
    await journal.put({ ...entry, sentAfter: undefined, outcome }).catch(() => {})
    const stored = journal.get(entry.taskId)
    if (stored && outcome.is === 'done') onDone(stored)
    return outcome
  }

  /**
   * Queries the terminal about the unanswered task, immediately and after each pause.
   * @returns true if no unanswered task remains
   */
  async function findOut(pauses: readonly number[]): Promise<boolean> {
    const open = journal.all().find(({ sentAfter }) => sentAfter)
    if (!open?.sentAfter) return true
    for (const pauseMs of [0, ...pauses]) {
      await sleep(pauseMs, undefined, { signal: closing }).catch(() => {})
      show('finding-out')
      const answer = await driver(open.sentAfter)?.findOut(open.task, open.sentAfter, listener)
      if (!answer) return false
      if (answer.is === 'no-answer') continue
      await ended(open, answer)
      return true
    }
    return false
  }

  const known = (taskId: string): CardOutcome => journal.get(taskId)?.outcome ?? unknown
  /** A Stripe reader's driver repeats its own queries. */
  const pausesFor = (taskId: string) => (journal.get(taskId)?.sentAfter?.intentId ? [] : pausesMs)

  async function carryOut(taskId: string, wanted: () => Promise<CardTaskRequest>, signals: Signals) {
    const wasOpen = journal.get(taskId)?.sentAfter !== undefined
    const isFree = await findOut([])
    const before = known(taskId)
    if (before.is === 'done' || (wasOpen && before.is === 'unknown')) return before
    const entry = await wanted()
    const terminal = driver()
    if (!terminal) return ended(entry, { is: 'not-done', why: 'not-set-up' })
    if (!isFree) return ended(entry, await whyNot(terminal, entry))
    const beginning = (sentAfter: CardJournalEntry['sentAfter']) =>
      journal.put({ ...entry, sentAfter, outcome: undefined })
    show('connecting')
    const answer = await terminal.carryOut(entry.task, { ...listener, ...signals, beginning })
    if (answer.is !== 'no-answer') return ended(entry, answer)
    await findOut(pausesFor(taskId))
    return known(taskId)
  }

  return {
    running: (): CardDesk['running'] => running && { taskId: running.taskId, status: running.status },
    /** Runs a task, unless it is already running or done. @param wanted called only if the task is going to be sent */
    async run(taskId: string, wanted: () => Promise<CardTaskRequest>): Promise<CardOutcome> {
      if (running?.taskId === taskId) return running.outcome
      const entry = journal.get(taskId)
      if (entry?.outcome?.is === 'done') return entry.outcome
      if (!running) return alone(taskId, signals => carryOut(taskId, wanted, signals))
      return entry?.sentAfter ? unknown : { is: 'not-done', why: 'busy' }
    },
    /** The outcome of a task. Queries the terminal if the task is unanswered. */
    async outcome(taskId: string): Promise<CardOutcome> {
      if (running?.taskId === taskId) return running.outcome
      if (running || !journal.get(taskId)?.sentAfter) return known(taskId)
      return alone(taskId, () => findOut(pausesFor(taskId)).then(() => known(taskId)))
    },
    abort(taskId: string) {
      if (running?.taskId !== taskId) return
      running.abort.abort()
      if (running.status !== 'finding-out') show('aborting')
    },
    byPhone(taskId: string) {
      if (running?.taskId === taskId && running.status !== 'finding-out') running.byPhone.abort()
    },
    /** Resolves when the running task has ended. */
    idle: async () => void (await running?.outcome.catch(() => {})),
  }
}

/** Why a new task cannot be sent to a terminal that has not reported the outcome of its last task. */
async function whyNot(terminal: Driver, { task }: CardTaskRequest): Promise<CardOutcome> {
  const answer = await terminal.signOn(task.currency)
  return answer.is === 'ready' ? { is: 'not-done', why: 'busy' } : answer
}
