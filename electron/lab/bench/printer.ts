import { loadavg } from 'node:os'
import { setTimeout as pause } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import type { Invocation } from '../../cli/command'
import { startApp } from '../../testing/app'
import { startCluster } from '../../testing/cluster'
import { startFakePrinter } from '../../testing/fake-printer'
import { openSmallHouse } from '../../testing/house'
import { admin, jobIs, sellSeats, settingsFor, until } from '../../testing/printing-till'
import { pairsOf } from './flags'
import { percentile } from './latencies'

const turnMs = 5_500

/**
 * `cli bench printer`: the share of a core that a till uses while its printer waits for paper in the middle of a job,
 * in turns with the same till at rest. The stand-in printer runs in the same process, so its work counts too.
 */
export async function benchPrinter({ values, flags, io }: Invocation): Promise<number> {
  const pairs = pairsOf(values)
  await using cluster = await startCluster({ nodes: 1 })
  const namespace = cluster.freshNamespace()
  await openSmallHouse(cluster.connection(namespace), 600)
  await using printer = await startFakePrinter({ hasAutomaticStatus: true })
  await using app = await startApp(cluster, { namespace })
  const page = app.page()
  await page.session.setUp({ ...admin, operationId: newId() })
  await page.paper.setPrinter({ operationId: newId(), printer: settingsFor(printer.port) })

  const waiting: number[] = []
  const atRest: number[] = []
  let questions = 0
  for (let pair = 0; pair < pairs; pair++) {
    printer.becomeAfter(0, 'out-of-paper')
    const { order } = await sellSeats(page, 0)
    await until(page, desk => desk.printer.state === 'out-of-paper')
    const askedBefore = printer.askedAt.length
    waiting.push(await percentOfCore())
    questions += printer.askedAt.length - askedBefore
    await printer.become('well')
    await until(page, jobIs('printed'))
    await page.orders.void({ orderId: order.orderId, operationId: newId() })
    await pause(1_000)
    atRest.push(await percentOfCore())
  }

  const rounded = (figure = 0) => Number(figure.toFixed(2))
  const told = {
    waitingPercent: rounded(percentile(waiting, 0.5)),
    atRestPercent: rounded(percentile(atRest, 0.5)),
    questionsPerSecond: rounded((1_000 * questions) / (pairs * turnMs)),
    load: rounded(loadavg()[0]),
  }
  io.out(
    flags.json
      ? JSON.stringify(told)
      : `Waiting for paper: ${told.waitingPercent} % of a core and ${told.questionsPerSecond} questions a second; at rest ${told.atRestPercent} % (load ${told.load}).`,
  )
  return 0
}

/** What this process uses during one turn. */
async function percentOfCore(): Promise<number> {
  const [before, startedAt] = [process.cpuUsage(), performance.now()]
  await pause(turnMs)
  const { user, system } = process.cpuUsage(before)
  return (100 * (user + system)) / 1_000 / (performance.now() - startedAt)
}
