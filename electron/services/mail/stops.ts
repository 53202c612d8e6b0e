import type { MailCause, MailProblem, MailStop } from '#shared/mail/mail'
import type { Uses } from '../../terminal/uses'
import { withoutAddresses } from './failures'
import { changeMailing, type MailSetup, type StoredMailing } from './mailing'
import { instantAt, pauseMs } from './store'

type MailStopDependencies = Uses<'connection' | 'clock' | 'terminalId'>

/** How long a till pauses sending after it fails to reach the server or the cluster. */
export const restMs = 30_000

/** What is to blame for each kind of failure that would also affect the next message. */
export const blamed: Partial<Record<MailCause, 'account' | 'password' | 'way'>> = {
  limit: 'account',
  sender: 'account',
  'sign-in': 'password',
  'app-password': 'password',
  'no-passwords': 'password',
  'unknown-host': 'way',
  unreachable: 'way',
  'no-answer': 'way',
  'no-encryption': 'way',
  certificate: 'way',
}

export const stopsAt = ({ stops }: StoredMailing, terminalId: string) =>
  [stops.house, stops[terminalId]].filter(stop => stop !== undefined)

/**
 * Pauses the queue after a failure, unless the setting has changed since `tried`. A problem with one till's password or
 * network pauses only that till.
 * @returns the length of the pause
 */
export async function stopSending(
  { connection, clock, terminalId }: MailStopDependencies,
  tried: MailSetup,
  { cause, answer }: MailProblem,
): Promise<number> {
  const blame = blamed[cause]
  if (!blame) return 0
  const who =
    blame === 'account' || (blame === 'password' && tried.server?.mailPassword) ? 'house' : terminalId
  const before = tried.mailing.stops[who]
  const tries = before?.cause === cause ? before.tries + 1 : 1
  const forMs = blame === 'way' ? restMs : pauseMs(tries)
  const times = { at: instantAt(clock.now()), tryAt: instantAt(clock.now() + forMs) }
  const stop = { cause, answer: answer && withoutAddresses(answer), tries, ...times }
  await changeMailing(connection, ({ serverRevision, mailing }) =>
    serverRevision === tried.serverRevision ? { stops: { ...mailing.stops, [who]: stop } } : {},
  )
  return forMs
}

/** Ends the pause once the server has accepted a message from this till. */
export const endStops = ({ connection, terminalId }: MailStopDependencies): Promise<void> =>
  changeMailing(connection, ({ mailing }) => {
    const { house: _house, [terminalId]: _own, ...stops } = mailing.stops
    return { stops }
  })

export const canSignIn = ({ server, mailing }: MailSetup, terminalId: string): boolean =>
  !server?.user || server.mailPassword !== undefined || mailing.passwordAt.includes(terminalId)

/** The reason why no running till can send, or undefined if one can. */
export function stopOfVenue(setup: MailSetup, running: readonly string[]): MailStop | undefined {
  const { server, mailing } = setup
  if (!server) return undefined
  const able = running.filter(till => canSignIn(setup, till))
  if (able.length === 0) return { cause: 'no-till' }
  const own = able.map(till => mailing.stops[till])
  return own.includes(undefined) ? mailing.stops.house : own[0]
}
