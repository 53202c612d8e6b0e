import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { inBuild } from '../../testing/built'

/** A data folder with historical data, and the admin who signs in to it. */
export interface AgedVenue {
  orders: number
  dataDir: string
  admin: { username: string; password: string }
}

/** The seed for the historical data. Its tills are named after it. */
export const pastSeed = 5

/** The size of a five-year-old venue. Other sizes keep the same ratios of events and customers to orders. */
const fiveYears = { purchases: 142_000, events: 1_500, users: 10_000 }

const dayIn = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)

/** Fills a folder with 40 events on sale, and the given number of orders for events from 2021 to 2025. */
export async function fillVenue(dataDir: string, orders: number): Promise<AgedVenue> {
  async function run(command: string, flags: Record<string, string | number> = {}) {
    const said = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
    const line = [inBuild('main', 'command.js'), command, '--data-dir', dataDir, '--json', ...said]
    return (await promisify(execFile)(process.execPath, line)).stdout
  }
  const present = { events: 40, users: 1, purchases: 0, from: dayIn(-14), to: dayIn(-1) }
  await run('populate', { ...present, 'admin-probability': 1, 'seated-probability': 0 })
  const { username, password } = JSON.parse(await run('new-password')) as AgedVenue['admin']
  const past = Object.entries(fiveYears).map(([flag, count]) => [
    flag,
    Math.ceil((count * orders) / fiveYears.purchases),
  ])
  if (orders > 0)
    await run('populate', {
      ...Object.fromEntries(past),
      seed: pastSeed,
      from: '2021-01-01',
      to: '2025-12-31',
    })
  return { orders, dataDir, admin: { username, password } }
}
