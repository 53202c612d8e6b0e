import { ClusterFailure } from '../../cluster/model'
import { type ReplicaState, settingOf } from '../../replica'
import { houseClockMs } from '../../terminal/house-clock'
import { dayAt } from '../../terminal/house-day'
import type { Uses } from '../../terminal/uses'
import { followEvents } from './announcements'
import { createDeliver } from './deliver'
import { followOpenOrders } from './open-orders'
import { followSilentTills } from './silent-tills'
import { followSubscribers } from './subscribers'
import { followTroubles, houseTroubles, type Printing, paperTroubles } from './troubles'

/** Finds what people are to be told, and tells them. */
export interface Notifier {
  /** Looks at everything once, now. The timer does it again and again by itself. */
  look(): Promise<void>
  close(): void
}

/** A round looks at what this till has in memory. It asks the cluster only about what has changed or is due. */
const roundEveryMs = 10_000
/** Changes that follow each other within this time get one look. */
const afterChangeMs = 500

interface NotifierOptions extends Uses<'connection' | 'replica' | 'clock' | 'terminalId' | 'log'> {
  paper: Printing
}

/**
 * Of the running tills that can notify, the one with the lowest id does. That only saves work: if two think so, their
 * transactions decide. No till is on duty while generated data is still arriving.
 */
function isOnDuty(state: ReplicaState, terminalId: string): boolean {
  if (settingOf(state, 'populate') || settingOf(state, 'demo')?.users.length === 0) return false
  return ![...state.presences].some(([other, { notifies }]) => notifies && other < terminalId)
}

export function startNotifier(options: NotifierOptions): Notifier {
  const { replica, clock, terminalId, paper, log } = options
  const deliver = createDeliver(options)
  const troubles = followTroubles(options, deliver)
  const silentTills = followSilentTills(options)
  const beginDuty = () => {
    const subscribers = followSubscribers(options, deliver)
    return {
      subscribers,
      events: followEvents(options, deliver, subscribers),
      orders: followOpenOrders(options, deliver),
    }
  }
  let duty: ReturnType<typeof beginDuty> | undefined
  let queue = Promise.resolve()
  const timers = new Map<'round' | 'limits' | 'edit', () => void>()
  let isClosed = false

  const lookAt = async (what: 'round' | 'limits') => {
    const nowMs = houseClockMs(replica.state.presences, clock.now())
    duty = isOnDuty(replica.state, terminalId) ? (duty ?? beginDuty()) : undefined
    const own = duty
    await own?.subscribers.look(nowMs)
    if (what === 'limits') return
    const ofHouse = own ? [...silentTills.troubles(), ...houseTroubles(replica.state, nowMs)] : []
    await troubles.look([...paperTroubles(paper, terminalId, dayAt(replica.state, nowMs)), ...ofHouse], nowMs)
    await own?.orders.look(nowMs)
    await own?.events.look(nowMs)
  }

  const look = (what: 'round' | 'limits' = 'round') => {
    queue = queue
      .then(() => (isClosed ? undefined : lookAt(what)))
      .catch((error: unknown) => {
        // What was in memory may be half updated, so the next round begins from what is stored.
        duty = undefined
        log[error instanceof ClusterFailure ? 'debug' : 'error'](
          { 'event.action': 'notifications-failed', err: error },
          'could not deliver notifications; will try again',
        )
      })
    return queue
  }

  const later = (name: 'round' | 'limits' | 'edit', ms: number, run: () => unknown) => {
    if (isClosed || timers.has(name)) return
    const stop = clock.after(ms, () => {
      timers.delete(name)
      run()
    })
    timers.set(name, stop)
  }
  const nextRound = (): void => later('round', roundEveryMs, () => look().then(nextRound))
  nextRound()

  const stopListening = replica.onChange(touched => {
    silentTills.note(touched)
    if (touched.anew) duty = undefined
    duty?.orders.note(touched)
    const isOfLimits = duty ? duty.subscribers.note(touched) : touched.subscriptions.size > 0
    if (isOfLimits) later('limits', afterChangeMs, () => look('limits'))
    if (touched.edited.size > 0) later('edit', afterChangeMs, look)
  })

  return {
    look: () => look(),
    close() {
      isClosed = true
      stopListening()
      for (const stop of timers.values()) stop()
    },
  }
}
