import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { newId } from '#shared/base/ids'
import { readRunning } from '../../../cluster/data-folder'
import { connect } from '../../../cluster/etcd/connection'
import { defaultNamespace as namespace } from '../../../data/keyspace'
import { quietLog as log } from '../log'
import { openSmallVenue } from '../venue'
import { admin, Computer } from './computer'
import { Network } from './network'
import { until } from './until'

/** A building with computers on one switch. Set `TICKETCD_KEEP_SITE` to keep their folders and logs afterwards. */
export class Site implements Disposable {
  readonly folder = mkdtempSync(join(tmpdir(), 'box-office-site-'))
  readonly #network = new Network()

  /** @param installed what every computer runs, if not the usual build */
  constructor(private readonly installed: Partial<Pick<Computer, 'script' | 'env'>> = {}) {}

  add(name: string, disk = this.folder): Computer {
    return Object.assign(new Computer(name, join(disk, name), this.#network.plug()), this.installed)
  }

  /** @returns the path of a new backup, which every computer can read */
  async backUp(at: Computer): Promise<string> {
    const file = join(this.folder, 'backup.db')
    await at.command('backup', file)
    return file
  }

  /** Adds a computer that joins with a code and then makes a sale. */
  async join(name: string, inviter: Computer, flags = ['--keeps-data']): Promise<Computer> {
    const computer = this.add(name)
    await computer.switchOn('--join', await inviter.invite(...flags))
    await computer.sell()
    return computer
  }

  [Symbol.dispose](): void {
    this.#network[Symbol.dispose]()
    if (!process.env.TICKETCD_KEEP_SITE) rmSync(this.folder, { recursive: true, force: true })
  }
}

/** Starts a venue's first computer, with an admin and the small venue on sale. */
export async function openVenueAt(first: Computer, nodes: 1 | 3 = 1, timeZone?: string): Promise<Computer> {
  await first.switchOn('--nodes', String(nodes))
  const setUp = { ...admin, name: 'Ines', operationId: newId() }
  await until('the house has an admin', async () => (await first.page()).session.setUp(setUp))
  const node = await until('its nodes run', async () => (await readRunning(first.dataDir))?.endpoints?.[0])
  const far = await first.plug.connect(new URL(node).port)
  const relay = createServer(near => pipeline(near, far, near, () => {}))
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  const endpoints = [`http://127.0.0.1:${(relay.address() as AddressInfo).port}`]
  const connection = connect({ endpoints, namespace, seed: first.name, log })
  await until('the house is on sale', () => openSmallVenue(connection, 50_000, timeZone).then(() => true))
  connection.close()
  relay.close()
  await first.sell()
  return first
}

export async function keysAt<Value>(computer: Computer, prefix: string): Promise<Value[]> {
  const rows: { key: string; value: Value }[] = []
  for (let from = prefix; ; from = `${rows.at(-1)?.key}!`) {
    const query = JSON.stringify({ range: [from, `${prefix}~`], limit: 10_000 })
    const page = await computer.command<{ rows: typeof rows; more: boolean }>('query', query)
    rows.push(...page.rows)
    if (!page.more) return rows.map(({ value }) => value)
  }
}

/** The orders that these computers confirmed but that are missing from the first computer's venue. */
export async function lackedAt(...computers: [Computer, ...Computer[]]): Promise<string[]> {
  const sold = computers.flatMap(({ sold }) => sold)
  const stored = new Set(
    (await keysAt<{ orderId: string }>(computers[0], 'order:')).map(({ orderId }) => orderId),
  )
  return sold.filter(orderId => !stored.has(orderId))
}

export const untilCopy = (at: Computer) =>
  at.sees(
    'a copy that has everything',
    ({ way, isChanging, computers }) =>
      way === 'copy' && !isChanging && computers.some(({ node }) => node === 'follows'),
  )

export const untilThree = (at: Computer) =>
  at.sees('three voters', ({ mayFail, isChanging }) => mayFail === 1 && !isChanging)
