import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { formatVersions, keyspace } from '../../data/keyspace'
import { type ReplicaState, settingOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { dayAt } from '../../terminal/venue-day'
import { followEvents } from './announcements'
import { createDeliver, createTell } from './deliver'
import { followOpenOrders } from './open-orders'
import { followRefunds } from './refunds'
import { followSilentTills, type SilentTillsOptions } from './silent-tills'
import { followSubscribers } from './subscribers'
import { followTroubles, type PrinterMonitor, paperTroubles, venueTroubles } from './troubles'

/** Each round works from this till's memory, and queries the cluster only for items that have changed or are due. */
const roundEveryMs = 10_000
/** Debounce interval for changes. */
const afterChangeMs = 500
const atOnce = Number.NEGATIVE_INFINITY

interface NotifierOptions extends SilentTillsOptions, Uses<'connection' | 'log'> {
  paper: PrinterMonitor
}

/**
 * Of the running tills that can send notifications, the one with the lowest id is on duty. This is only an optimisation:
 * if two tills both act, their transactions prevent duplicates. No till is on duty while generated data is still being
 * loaded.
 */
function isOnDuty(state: ReplicaState, terminalId: string): boolean {
  if (settingOf(state, 'populate') || settingOf(state, 'demo')?.users.length === 0) return false
  // A 0.10.0 till supports only some kinds of news.
  return ![...state.presences].some(
    ([other, { notifies, level: formatVersion = 0 }]) =>
      notifies && formatVersion >= formatVersions.changes && other < terminalId,
  )
}

/** Detects due notifications and delivers them. */
export function createNotifier(options: NotifierOptions): BackgroundJob {
  const { replica, clock, terminalId, paper } = options
  const deliver = createDeliver(options)
  const tell = createTell(options, deliver)
  const troubles = followTroubles(options, deliver)
  const silentTills = followSilentTills(options)
  const followInventory = () => {
    const subscribers = followSubscribers(options, deliver)
    return {
      subscribers,
      events: followEvents(options, tell, subscribers),
      refunds: followRefunds(options, tell),
      orders: followOpenOrders(options, deliver),
    }
  }
  /** Defined while this till is on duty. */
  let venue: ReturnType<typeof followInventory> | undefined
  let roundAtMs = atOnce

  async function lookAt(what: 'round' | 'limits') {
    const nowMs = clock.now()
    venue = isOnDuty(replica.state, terminalId) ? (venue ?? followInventory()) : undefined
    const own = venue
    await own?.subscribers.look(nowMs)
    if (what === 'limits') return
    const ofVenue = own ? [...silentTills.troubles(), ...venueTroubles(replica.state, nowMs)] : []
    await troubles.look([...paperTroubles(paper, terminalId, dayAt(replica.state, nowMs)), ...ofVenue], nowMs)
    await own?.orders.look(nowMs)
    await own?.events.look(nowMs)
    await own?.refunds.look(nowMs)
  }

  const notifier = backgroundJob(options, {
    name: 'notifications',
    does: 'deliver notifications',
    everyMs: roundEveryMs,
    async work() {
      const isRound = clock.monotonic() >= roundAtMs - afterChangeMs
      if (isRound) roundAtMs = clock.monotonic() + roundEveryMs
      await lookAt(isRound ? 'round' : 'limits').catch((error: unknown) => {
        // The in-memory state may be half updated, so the next round reloads it from the cluster.
        venue = undefined
        throw error
      })
      return Math.max(roundAtMs - clock.monotonic(), afterChangeMs)
    },
    onClose: replica.onChange(touched => {
      silentTills.note(touched)
      if (touched.anew) venue = undefined
      venue?.orders.note(touched)
      venue?.refunds.note(touched)
      const isOfLimits = venue ? venue.subscribers.note(touched) : touched.subscriptions.size > 0
      const isOfEvents = touched.edited.size > 0 || touched.kinds.has(keyspace.circular.name)
      if (isOfEvents) roundAtMs = atOnce
      if (isOfLimits || isOfEvents) notifier.soon(afterChangeMs)
    }),
  })

  return {
    ...notifier,
    look() {
      roundAtMs = atOnce
      return notifier.look()
    },
  }
}
