import { mkdtemp, rm } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { CommandFailure, type Invocation } from '../../../cli/command'
import { processesOf, usedSeconds } from '../process-costs'
import { startApplication } from '../start/application'
import { launchBrowser, press, shown } from '../start/browser'

/** What a start still does is over by then. */
const settledMs = 30_000
const measuredMs = 60_000

/** `cli bench idle`: how much of a core the application and its three nodes take while a signed-in page is open and nobody sells. */
export async function benchIdle({ io }: Invocation): Promise<number> {
  if (process.platform !== 'linux') throw new CommandFailure('This bench reads /proc, which only Linux has.')
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-idle-'))
  const browser = await launchBrowser()
  try {
    const application = await startApplication(dataDir, '--demo')
    try {
      const page = await browser.newPage()
      await page.goto(application.address)
      await press(page, 'button', 'Nora Keane')
      await press(page, '[role=option]', '')
      await shown(page, 'main', ' left')
      await pause(settledMs)
      const pids = await processesOf(dataDir)
      const before = await usedSeconds(pids)
      await pause(measuredMs)
      const percent = ((await usedSeconds(pids)) - before) / (measuredMs / 100_000)
      io.out(JSON.stringify({ name: 'idle', percentOfCore: percent, load: loadavg()[0] }))
    } finally {
      await application.stop()
    }
  } finally {
    await browser.close()
    await rm(dataDir, { recursive: true, force: true, maxRetries: 5 })
  }
  return 0
}
