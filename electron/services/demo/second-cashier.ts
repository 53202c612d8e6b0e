import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { SecondCashierState, StoppedBecause } from '#shared/demo/contract'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { keyspace } from '../../data/keyspace'
import { type ObservableState, settingOf, toldState } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { editRecord } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'
import { cashier, cashierName, type DemoDesk } from './desk'
import { closeShifts, shiftsOf } from './shift'
import { type DemoPace, usualPace, work } from './work'

/** The demo's simulated second cashier. She is always off at start-up. */
export interface SecondCashier extends Service<'secondCashier', 'turn'> {
  /** The cashier's state. She favours `eventInView` until the `left` signal aborts. @throws Refusal `DEMONSTRATION_ONLY` */
  watch(eventInView: string | undefined, left: AbortSignal | undefined): ObservableState<SecondCashierState>
  close(): Promise<void>
}

interface SecondCashierOptions extends TerminalParts {
  /** Her terminal, opened on first use. */
  desk(): Promise<DemoDesk>
  pace?: DemoPace
}

export function createSecondCashier(options: SecondCashierOptions): SecondCashier {
  const { replica, log, pace = usualPace } = options
  const state = toldState<SecondCashierState>({ isOn: false, name: cashierName(replica), tickets: 0 })
  const inView = new Set<{ eventId: string }>()
  const closing = new AbortController()
  let switchedOff = new AbortController()
  let turn = Promise.resolve()

  const requireDemo = () => {
    if (!settingOf(replica.state, 'demo')) throw new Refusal('DEMONSTRATION_ONLY', {})
  }
  const stop = (stopped?: StoppedBecause) => {
    switchedOff.abort()
    state.set({ ...state.state(), isOn: false, stopped })
  }
  /** Each work session waits until the previous one has closed its shift. */
  const inTurn = (spell: (desk: DemoDesk) => Promise<void>) => {
    const { signal } = closing
    turn = turn
      .then(async () => {
        const desk = await untilAnswered(options.desk, { signal })
        try {
          await spell(desk)
        } finally {
          if (!signal.aborted) await untilAnswered(() => closeShifts(desk), { signal })
        }
      })
      .catch((err: unknown) => {
        if (signal.aborted) return
        log.error({ 'event.action': 'second-cashier-failed', err }, 'the second cashier cannot continue')
        stop('failed')
      })
  }
  const start = () => {
    switchedOff = new AbortController()
    const off = switchedOff.signal
    state.set({ isOn: true, name: cashierName(replica), tickets: 0 })
    inTurn(async desk => {
      const stopped = await work(desk, {
        pace,
        off,
        closing: closing.signal,
        inView: () => [...inView].map(({ eventId }) => eventId),
        onSold: last => state.set({ ...state.state(), last, tickets: state.state().tickets + last.tickets }),
      })
      if (!off.aborted) stop(stopped)
    })
  }

  // The application may have exited while she was working.
  if (shiftsOf(options).length > 0) inTurn(async () => {})

  return {
    async turn(by, { isOn }) {
      requireDemo()
      if (!isOn) return stop()
      await employ(options, by)
      if (!state.state().isOn) start()
    },
    watch(eventId, left) {
      requireDemo()
      if (eventId !== undefined && left && !left.aborted) {
        const view = { eventId }
        inView.add(view)
        left.addEventListener('abort', () => inView.delete(view), { once: true })
      }
      return state
    },
    close() {
      closing.abort()
      stop()
      return turn
    },
  }
}

/** Adds the cashier as a staff member, so that reports show her name. She has no password, so no one can sign in as her. */
async function employ(options: TerminalParts, by: Actor): Promise<void> {
  const { username, role } = cashier
  const name = cashierName(options.replica)
  const edit = { kind: keyspace.user, key: keyspace.user.key(username), by, what: name }
  const { state } = await editRecord(options, edit, known =>
    known
      ? { value: known }
      : { value: { ...cashier, name, state: 'active' as const }, action: 'user-created', detail: { role } },
  )
  if (state !== 'active') throw new Refusal('ACCOUNT_DISABLED', {})
}
