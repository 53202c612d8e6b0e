import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { ensureBuilt } from '../../testing/built'
import { countOf } from '../flags'
import { commandOf, type Setting } from '../harness'

/** A data folder with years of orders, and the admin who signs in to it. */
interface AgedVenue {
  dataDir: string
  admin: { username: string; password: string }
  /** Runs one of the checkout's commands on the folder. @returns its output @throws unless its exit status is 0 */
  run(command: string): Promise<string>
}

/** The size of a five-year-old venue. Other sizes keep the same ratios of events and customers to orders. */
const fiveYears = { purchases: 142_000, events: 1_500, users: 10_000 }

const dayIn = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)

/** Has the checkout fill a temporary folder with 40 events on sale, and `--orders` orders for events from 2021 to 2025. */
export async function fillVenue({ checkout, values, running, say }: Setting): Promise<AgedVenue> {
  const orders = countOf(values, 'orders', fiveYears.purchases)
  await ensureBuilt()
  say(`Filling a venue with ${orders} orders`)
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-years-'))
  running.atEnd(() => rm(dataDir, { recursive: true, force: true, maxRetries: 5 }))
  async function run(command: string, flags: Record<string, string | number> = {}) {
    const given = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
    const line = [commandOf(checkout), command, '--data-dir', dataDir, '--json', ...given]
    return (await promisify(execFile)(process.execPath, line)).stdout
  }
  const present = { events: 40, users: 1, purchases: 0, from: dayIn(-14), to: dayIn(-1) }
  await run('populate', { ...present, 'admin-probability': 1, 'seated-probability': 0 })
  const { username, password } = JSON.parse(await run('new-password')) as AgedVenue['admin']
  const past = Object.entries(fiveYears).map(([flag, count]) => [
    flag,
    Math.ceil((count * orders) / fiveYears.purchases),
  ])
  await run('populate', { ...Object.fromEntries(past), seed: 5, from: '2021-01-01', to: '2025-12-31' })
  return { dataDir, admin: { username, password }, run }
}
