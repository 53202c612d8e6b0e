import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { readRunning } from '../../../cluster/data-folder/run-record'
import { told } from '../../testing/told'
import { openWindow } from '../../testing/window'
import { commandOf, type Figure, type Run, type Setting } from '../harness'
import { pidsWith } from '../process-costs'
import { fillVenue } from './venue'

/** Times the start of a till with three nodes and years of orders, until its admin has signed in. Requires Linux. */
export async function prepareStart(setting: Setting): Promise<Run> {
  const { dataDir, admin } = await fillVenue(setting)
  const line = [commandOf(setting.checkout), '--headless', '--port', '0', '--data-dir', dataDir]

  async function start(): Promise<Figure[]> {
    const startedAt = performance.now()
    const till = spawn(process.execPath, line, { stdio: 'ignore' })
    const ended = once(till, 'close')
    try {
      let address: string | undefined
      for (; !address; address = (await readRunning(dataDir))?.address) {
        if (till.exitCode !== null) throw new Error(`The till of ${dataDir} has ended with ${till.exitCode}`)
        await pause(20)
      }
      const { terminal, close } = await openWindow(address)
      await told(terminal.system.status({}), ({ value }) => value.phase === 'selling')
      await terminal.session.signIn(admin)
      const seen = (performance.now() - startedAt) / 1_000
      // As in a real venue, the reporting copy is complete when the till stops, so the next start does not build it.
      await told(terminal.reports.state({}), ({ phase }) => phase === 'live')
      await close()
      return [{ what: 'from the start to the sign-in', seen, unit: 's' }]
    } finally {
      till.kill()
      await ended
      while ((await pidsWith(`--data-dir=${dataDir}`)).length > 0) await pause(50)
    }
  }
  await start()
  return start
}
