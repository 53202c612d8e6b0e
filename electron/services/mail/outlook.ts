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

/** News leaves this share of the day's limit to the messages that somebody is waiting for. */
const keptFree = 0.04
/** What a forecast allows for each message. */
const paceMs = 2_000

/** From when on the day's limit has room for one more piece of news. */
export function roomAtMs(takenMs: readonly number[], perDay: number | undefined): number {
  const oldestMs = perDay && takenMs.at(-Math.ceil(perDay * (1 - keptFree)))
  return oldestMs ? oldestMs + dayMs : 0
}

async function readStanding({ connection, replica, terminalId, queue }: OutlookSources) {
  const [setup, queued] = await Promise.all([readSetup(connection), queue.read()])
  const stop = stopOfVenue(setup, [terminalId, ...replica.state.presences.keys()])
  return { server: setup.server, stop, ...queued }
}

/** Why the venue's messages wait. A refusal counts only while one does. `isOnlyForNews`: tickets and codes still go out. */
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

/** `goesOutMs` is when the message went out or probably will, and `Infinity` if nobody can count on it. */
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

/** Plays the queue through. A server that has reached its limit is taken to allow no more a day than it has taken. */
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
