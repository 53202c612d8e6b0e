import type { MailStop } from '#shared/mail/mail'
import { mailKey, type StoredMail } from '../../data/keyspace'
import { settingOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { readSetup } from './mailing'
import { dayMs, isAwaited, lapsesMs, type MailQueue } from './queue'
import { stopOfVenue } from './stops'
import { instantAt, mailAbout } from './store'

export interface OutlookSources extends Uses<'connection' | 'replica' | 'clock' | 'terminalId'> {
  queue: MailQueue
}

/** The share of the daily limit that is reserved for messages that someone is waiting for. Notifications cannot use it. */
const keptFree = 0.04
/** The time per message that a forecast assumes. */
const paceMs = 2_000

/** The earliest time at which the daily limit allows another notification. */
export function roomAtMs(takenMs: readonly number[], perDay: number | undefined, kept = keptFree): number {
  const oldestMs = perDay && takenMs.at(-Math.ceil(perDay * (1 - kept)))
  return oldestMs ? oldestMs + dayMs : 0
}

/** Codes may use half of the reserved share. The other half is left for tickets. */
export const codeRoomAtMs = (takenMs: readonly number[], perDay: number | undefined): number =>
  roomAtMs(takenMs, perDay, keptFree / 2)

async function readStanding({ connection, replica, terminalId, queue }: OutlookSources) {
  const [setup, queued] = await Promise.all([readSetup(connection), queue.read()])
  const stop = stopOfVenue(setup, [terminalId, ...replica.state.presences.keys()])
  return { server: setup.server, stop, ...queued }
}

/**
 * The reason why sending is paused. A server's rejection is reported only while a message is pending. `isOnlyForNews`
 * means that tickets and codes are still sent.
 */
export async function readStop(
  sources: OutlookSources,
): Promise<(MailStop & { isOnlyForNews?: true }) | undefined> {
  if (!settingOf(sources.replica.state, 'mail')) return undefined
  const { server, stop, waiting, takenMs } = await readStanding(sources)
  if (stop) return waiting.length > 0 || stop.cause === 'no-till' ? stop : undefined
  const atMs = roomAtMs(takenMs, server?.perDay)
  if (atMs <= sources.clock.now() || waiting.every(isAwaited)) return undefined
  return { cause: 'limit', tryAt: instantAt(atMs), isOnlyForNews: true }
}

/** `goesOutMs` is the actual or estimated sending time, or `Infinity` if the message is not expected to be sent. */
export interface Outlook {
  message: StoredMail
  goesOutMs: number
}

export async function readOutlook(sources: OutlookSources, abouts: readonly string[]): Promise<Outlook[]> {
  const nowMs = sources.clock.now()
  const expected = forecast(await readStanding(sources), nowMs)
  return (await mailAbout(sources.connection, abouts)).map(({ value: message }) => {
    const { state, changedAt } = message
    if (state === 'sent' || state === 'sending') return { message, goesOutMs: Date.parse(changedAt) }
    const atMs = state === 'waiting' ? expected.get(mailKey(message)) : undefined
    return { message, goesOutMs: atMs ?? Number.POSITIVE_INFINITY }
  })
}

/**
 * Simulates sending the queue. If the server has reached its daily limit, the limit is assumed to be the number of
 * messages that it accepted.
 */
function forecast(standing: Awaited<ReturnType<typeof readStanding>>, nowMs: number): Map<string, number> {
  const { server, stop, waiting } = standing
  const expected = new Map<string, number>()
  const takenMs = [...standing.takenMs]
  const perDay = stop ? takenMs.length : server?.perDay
  if (!server || perDay === 0 || (stop && stop.cause !== 'limit')) return expected
  let lastMs = nowMs
  for (const found of waiting) {
    const atMs = Math.max(lastMs + paceMs, isAwaited(found) && !stop ? 0 : roomAtMs(takenMs, perDay))
    if (found.value.problem || atMs > lapsesMs(found)) continue
    expected.set(mailKey(found.value), atMs)
    takenMs.push(atMs)
    lastMs = atMs
  }
  return expected
}
