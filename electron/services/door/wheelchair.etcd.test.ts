import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { gridPlan } from '#shared/testing/grid-plan'
import { systemClock } from '../../platform/clock'
import { Running } from '../../terminal/running'
import { doorVenueForEachTest } from '../../tools/testing/door-venue'
import { publishPlan } from '../../tools/testing/halls'
import { saleOf } from '../../tools/testing/moving'
import { inDays, newPerformance } from '../../tools/testing/performances'
import type { TestTerminal } from '../../tools/testing/terminal'
import { openDoor } from '.'
import { writeList } from './list/file'

let till: TestTerminal
const { doorAt } = doorVenueForEachTest(terminal => {
  till = terminal
})

it('names a wheelchair space at a door that starts without the cluster', async () => {
  const plan = await publishPlan(
    till.halls,
    gridPlan({ rows: 1, seats: 2, change: ({ label }) => (label === '1' ? { kind: 'wheelchair' } : {}) }),
  )
  await till.events.create(till.seller, newPerformance('hamlet', { plan }, inDays(1 / 24)))
  await till.selling.sellAtOnce(till.seller, saleOf('hamlet', [0]))
  const ownDir = await mkdtemp(join(tmpdir(), 'box-office-door-'))
  const running = new Running()
  running.atEnd(() => rm(ownDir, { recursive: true, force: true }))
  onTestFinished(() => running.close())
  await writeList(join(ownDir, 'door-list.ndjson'), (await doorAt({ eventId: 'hamlet' })).list)

  const offline = await openDoor({ ...till, clock: systemClock, ownDir, running })
  await offline.post.open({ eventId: 'hamlet', admitsSales: false }, 'usher')
  const [order] = offline.list.orders.values()
  const { parties } = await offline.routes.find({ text: order?.number ?? '' })
  expect(parties).toMatchObject([{ tickets: [{ seatKind: 'wheelchair' }] }])
})
