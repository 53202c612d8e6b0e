import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import type { BackupsState } from '#shared/backups/contract'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { createApp } from '../../electron/application/startup'
import { connect } from '../../electron/cluster/etcd/connection'
import { defaultNamespace as namespace } from '../../electron/data/keyspace'
import { Running } from '../../electron/terminal/running'
import { startApp } from '../../electron/tools/testing/app'
import { quietLog as log } from '../../electron/tools/testing/log'
import { cash, standing } from '../../electron/tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../electron/tools/testing/venue'
import type { Figure } from './figure'

const sales = 1_000
const admin = { username: 'ines', password: 'a long password' }

/** Two tills on three nodes make a thousand sales after a backup, and the first till then restores that backup. */
export async function measureRecovery(say: (line: string) => void): Promise<Figure[]> {
  process.env.TICKETCD_DISCOVERY = 'off'
  const running = new Running()
  try {
    const dataDir = await mkdtemp(join(tmpdir(), 'box-office-recovery-'))
    running.atEnd(() => rm(dataDir, { recursive: true, force: true }))
    const first = running.add(createApp({ dataDir, log, version: '0.0.0-test' }))
    await first.ready
    const endpoints = [...(await first.endpoints)]
    const keys = running.add(connect({ endpoints, namespace, seed: 'figures', log }))
    await openSmallVenue(keys, 4 * sales)
    const north: TerminalClient = createRouterClient(first.router, { context: first.openPage() })
    await north.session.setUp({ ...admin, name: 'Ines', operationId: newId() })
    const second = await startApp({ endpoints }, { namespace })
    running.atEnd(async () => second[Symbol.asyncDispose]())
    const south = second.page()
    await south.session.signIn(admin)
    await north.backups.backUp()
    const { backups, folder } = await stateWhen(north, state => !state.task && state.backups[0]?.found)

    say(`making ${sales} sales`)
    const expectedMinor = 2 * smallVenue.floor.adultMinor
    const sale = { wanted: standing(2), expectedMinor, payments: cash(expectedMinor) }
    const sellingAt = performance.now()
    for (let n = 0; n < sales; n++)
      await (n % 2 ? south : north).selling.sellAtOnce({ ...sale, orderId: newId() })
    const sellingMs = performance.now() - sellingAt

    await north.rescue.restore({ folder, name: backups[0]?.name ?? '' })
    await stateWhen(north, ({ task }) => task?.step === 'replacing')
    const stoppedAt = performance.now()
    await stateWhen(south, ({ recovered }) => recovered)
    const pauseMs = performance.now() - stoppedAt
    const { count } = await keys.range('order:', 'order;', { countOnly: true })
    if (count !== sales) throw new Error(`${count} of ${sales} orders came back.`)
    return [
      {
        what: `from stopping the nodes until ${sales} sales are back`,
        goal: 30,
        seen: pauseMs / 1_000,
        unit: 's',
      },
      { what: '… ÷ making them, one after another', goal: Number.NaN, seen: pauseMs / sellingMs, unit: '' },
    ]
  } finally {
    await running.close()
  }
}

async function stateWhen(page: TerminalClient, is: (state: BackupsState) => unknown): Promise<BackupsState> {
  for await (const state of await page.backups.state()) if (is(state)) return state
  throw new Error('The feed ended.')
}
