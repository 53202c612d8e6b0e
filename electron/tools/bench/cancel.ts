import { setTimeout as delay } from 'node:timers/promises'
import type { Invocation } from '../../hosts/cli/command'
import { sellStanding } from '../testing/buying'
import { startCluster } from '../testing/cluster'
import { startTerminal } from '../testing/terminal'
import { openSmallVenue, smallVenue } from '../testing/venue'
import { nodesOf } from './flags'

/** Each customer has a separate order, which is the worst case. */
const guests = 800
/** The polling interval of the manager's screen. */
const askEveryMs = 1_000

/** `cli bench cancel`: the time from opening a sold-out performance's page until its list shows all refunds as due. */
export async function benchCancel({ flags, values, io }: Invocation): Promise<number> {
  const { eventId } = smallVenue
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  const namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace), guests)
  await using till = await startTerminal(cluster, { namespace })
  for (let n = 0; n < guests; n++) await sellStanding(till, 1)

  const startedAt = performance.now()
  let shown = await till.cancelling.concerned({ eventId })
  const shownMs = Math.round(performance.now() - startedAt)
  await till.events.cancel(till.seller, { eventId })
  while (!shown.event.cancellation?.done) {
    await delay(askEveryMs)
    shown = await till.cancelling.concerned({ eventId })
  }
  const doneMs = Math.round(performance.now() - startedAt)
  const due = shown.parties.filter(({ state }) => state === 'due').length
  io.out(
    flags.json
      ? JSON.stringify({ bench: 'cancel', guests, due, shownMs, doneMs })
      : `${guests} customers were listed in ${shownMs} ms, and the money of ${due} was due after ${doneMs} ms.`,
  )
  return due === guests ? 0 : 1
}
