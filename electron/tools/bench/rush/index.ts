import { setMaxListeners } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { createSecureContext } from 'node:tls'
import { CommandFailure } from '../../../hosts/cli/command'
import { Running } from '../../../terminal/running'
import { ensureBuilt } from '../../testing/built'
import { withoutCaddy } from '../../testing/caddy'
import { startCluster, type TestCluster } from '../../testing/cluster'
import { countOf, nodesOf } from '../flags'
import type { Figure, Run, Setting } from '../harness'
import { usedSeconds } from '../process-costs'
import { percentile } from '../statistics'
import { firstPage, launchBrowser, openCounter } from './pages'
import { openVenue, type RushVenue, seatsPerRow } from './venue'
import { verdictOf, withoutTickets } from './verdict'
import { type Crowd, visit } from './visitor'

interface RushOptions {
  visitors: number
  seats: number
  /** Kills and restarts the till once a third of the expected payments have been made. */
  kills: boolean
  signal?: AbortSignal
}

/** A thousand visitors take ten seconds to arrive. */
const arriveEveryMs = 10
const giveUpMs = 5 * 60_000

const quantile = (values: number[], share: number) => Math.round(values.length && percentile(values, share))
const tenths = (value: number) => Number(value.toFixed(1))

async function until(isSo: () => boolean | Promise<boolean>, everyMs: number, signal: AbortSignal) {
  while (!signal.aborted && !(await isSo())) await pause(everyMs)
}

/** @returns the seconds from the kill until every card that was authorised before the till was back has been dealt with */
async function killAndRestart(venue: RushVenue, outage: { from: number; to: number }, signal: AbortSignal) {
  outage.from = performance.now()
  venue.till.child.signal('SIGKILL')
  await venue.till.child.gone
  await venue.startTill()
  await until(venue.isListening, 100, signal)
  outage.to = performance.now()
  const open = new Set(await withoutTickets(venue))
  await until(async () => !(await withoutTickets(venue)).some(id => open.has(id)), 1_000, signal)
  return { openAtRestart: open.size, settledSeconds: tenths((performance.now() - outage.from) / 1_000) }
}

export async function rush(cluster: TestCluster, { visitors, seats, kills, signal: stop }: RushOptions) {
  const running = new Running()
  try {
    const venue = await openVenue(cluster, seats, running)
    const browser = running.add(await launchBrowser())
    const { paths, bytes } = await firstPage(browser, venue.caddy.url)
    const sell = await openCounter(browser, venue.till.address)

    const [ended, cashierLeaves] = [new AbortController(), new AbortController()]
    const timer = setTimeout(() => ended.abort(), giveUpMs)
    running.atEnd(() => clearTimeout(timer))
    const signal = AbortSignal.any([ended.signal, ...(stop ? [stop] : [])])
    setMaxListeners(0, signal)
    const outage = { from: Number.POSITIVE_INFINITY, to: Number.POSITIVE_INFINITY }
    const wasOffSince = (at: number) => outage.from < performance.now() && at < outage.to
    const crowd: Crowd = {
      venue,
      paths,
      secureContext: createSecureContext({ ca: venue.caddy.ca }),
      wasOffSince,
      signal,
    }
    const used = () =>
      Promise.all([process.pid, ...(kills ? [] : [venue.till.pid])].map(pid => usedSeconds([pid])))
    const [usedBefore, callsBefore, begunAt] = [
      await used(),
      venue.stripe.requests().length,
      performance.now(),
    ]

    const isDue = () => venue.stripe.intents().length >= Math.min(visitors, seats / 2) / 3
    const [visits, cashierInpMs, afterKill] = await Promise.all([
      Promise.all(
        Array.from({ length: visitors }, (_, n) => pause(n * arriveEveryMs).then(() => visit(crowd, n))),
      ).finally(() => cashierLeaves.abort()),
      sell(cashierLeaves.signal),
      kills &&
        until(isDue, 100, signal).then(() => {
          cashierLeaves.abort()
          return killAndRestart(venue, outage, signal)
        }),
    ])
    const [generatorSeconds, tillSeconds] = (await used()).map((now, n) => tenths(now - (usedBefore[n] ?? 0)))
    if (kills) await until(async () => (await withoutTickets(venue)).length === 0, 1_000, signal)

    const { orders, cashierOrders, wrong } = await verdictOf(venue)
    const errors = visits.flatMap(({ outcome }) => (typeof outcome === 'object' ? outcome.error : []))
    const paid = visits.filter(({ outcome }) => outcome === 'paid' || outcome === 'cut-off')
    const waitsMs = visits.map(({ waitedMs }) => waitedMs)
    const seconds = (Math.max(begunAt + 1, ...paid.map(({ endedAt }) => endedAt)) - begunAt) / 1_000
    return {
      visitors,
      orders,
      seconds: tenths(seconds),
      ordersPerMinute: Math.round((orders / seconds) * 60),
      ...wrong,
      errors: errors.length,
      errorKinds: [...new Set(errors)],
      soldOut: visits.filter(({ outcome }) => outcome === 'sold-out').length,
      holdP95Ms: quantile(
        visits.flatMap(({ holdsMs }) => holdsMs),
        0.95,
      ),
      waitingMedianMs: quantile(waitsMs, 0.5),
      waitingP95Ms: quantile(waitsMs, 0.95),
      cashierInpMs,
      cashierOrders,
      firstPageBytes: bytes,
      stripeCallsPerOrder: tenths((venue.stripe.requests().length - callsBefore) / orders),
      ...afterKill,
      tillSeconds,
      generatorSeconds,
      ok: errors.length === 0 && Object.values(wrong).every(count => count === 0),
    }
  } finally {
    await running.close()
  }
}

/** Requires Linux, on which every address of 127.0.0.0/8 is local. A run fails if a visitor sees an error or is wronged. */
export async function prepareRush({ values, signal }: Setting): Promise<Run> {
  const [visitors, seats] = [countOf(values, 'clients', 1_000), countOf(values, 'tickets', 1_200)]
  if (seats % seatsPerRow !== 0)
    throw new CommandFailure(`--tickets must be a multiple of ${seatsPerRow}.`, 2)
  if (withoutCaddy) throw new CommandFailure(`This bench ${withoutCaddy}.`)
  await ensureBuilt()
  return async () => {
    await using cluster = await startCluster({ nodes: nodesOf(values) })
    const { ok, ...found } = await rush(cluster, { visitors, seats, kills: values.kill === true, signal })
    if (!ok) throw new CommandFailure(`The rush went wrong: ${JSON.stringify(found)}`)
    return Object.entries(found).flatMap<Figure>(([what, seen]) =>
      typeof seen === 'number' ? { what, seen, unit: '' } : [],
    )
  }
}
