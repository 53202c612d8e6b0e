import { mkdtemp, rm } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Invocation } from '../../../cli/command'
import { kill } from '../../../cluster/local/processes'
import { countOf } from '../flags'
import { processesOf } from '../process-costs'
import { startApplication } from '../start/application'
import { launchBrowser, press, shown } from '../start/browser'

/**
 * `cli bench outage`: the application, its supervisor and its nodes are killed at once, as by a power cut, and started again:
 * how long until a ticket is sold? A new browser is opened for it, as on a computer that was off, and pressed without thinking.
 */
export async function benchOutage({ values, io }: Invocation): Promise<number> {
  const rounds = countOf(values, 'pairs', 12)
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-outage-'))
  const seconds: number[] = []
  let application = await startApplication(dataDir, '--demo')
  try {
    await sellAt(application.address, 1)
    for (let n = 0; n < rounds; n++) {
      for (const pid of await processesOf(dataDir)) kill(pid, 'SIGKILL')
      await application.stop()
      const begun = performance.now()
      application = await startApplication(dataDir)
      await sellAt(application.address, n + 2)
      seconds.push((performance.now() - begun) / 1000)
      io.err(`${n + 1}/${rounds}: sold again after ${seconds.at(-1)?.toFixed(1)} s`)
    }
  } finally {
    await application.stop()
    await rm(dataDir, { recursive: true, force: true, maxRetries: 5 })
  }
  seconds.sort((a, b) => a - b)
  const result = { rounds, medianS: seconds[Math.floor(rounds / 2)], mostS: seconds.at(-1) }
  io.out(JSON.stringify({ name: 'outage', ...result, load: loadavg()[0] }))
  return 0
}

/** An event of the demonstration that is not sold out by this. */
const roomy = 'Night Freight'

/** Sells one ticket; it is this till's sale of that number. */
async function sellAt(address: string, number: number): Promise<void> {
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage()
    await page.goto(address)
    await press(page, 'button', 'Nora Keane')
    await press(page, '[role=option]', roomy)
    await shown(page, 'main', ' left')
    await page.keyboard.press('F1')
    await page.keyboard.press('Enter')
    await shown(page, '[role=status]', `T01-${String(number).padStart(6, '0')}`)
  } finally {
    await browser.close()
  }
}
