/**
 * The node agent's process: `keeper DATA_FOLDER SUBFOLDER`. It is separate from the till, so that a busy till cannot
 * stall voting, and so that the node keeps running when the till is closed. See docs/internals/computers.md. The script
 * is still named `keeper`, because installed start-at-boot entries refer to that name.
 */

import { join } from 'node:path'
import { version } from '../../../package.json'
import { isInstalled, isInstallerWaiting } from '../../platform/installation'
import { openLog } from '../../platform/logging'
import { platform } from '../../platform/os'
import { serveOrders } from '../../platform/processes/control'
import { claimDataFolder, readAccess } from '../data-folder'
import { byItself, startAtBoot } from './at-boot'
import type { AgentUpdate } from './news'
import type { AgentCommands } from './orders'
import { runNodeAgent } from './run'

/** How long the parent process is given to connect. */
const calledWithinMs = 30_000
const lookEveryMs = 2_000

const [script = '', dataDir = '', subfolder = '', startedHow] = process.argv.slice(1)
const folder = join(dataDir, subfolder)
// The parent reads startup errors from stderr. Ignore write errors, because the parent may exit later.
process.stderr.on('error', () => {})

/** The data folder may have joined another venue or been deleted. */
const isInUse = () =>
  readAccess(dataDir).then(
    access => access?.keeper === subfolder,
    () => true,
  )
const atBoot = (isWanted: boolean) => startAtBoot(script, dataDir, subfolder, isWanted)

async function keep(): Promise<void> {
  let isToStay = startedHow === byItself
  if (isToStay && !(await isInUse())) return atBoot(false)
  const claim = await claimDataFolder(folder, 'browser')
  if (claim.outcome === 'taken') return
  const { log, close } = await openLog({
    dataDir: folder,
    service: { name: 'ticketcd-keeper', version },
    onFailure() {},
  })
  process.on('unhandledRejection', err =>
    log.error({ 'event.action': 'keeper-failed', err }, 'the node agent hit a bug'),
  )
  let end: (isClean: boolean) => void = () => {}
  const ended = new Promise<boolean>(resolve => {
    end = resolve
  })
  platform.session.onEnd(() => end(true))
  let tell: (news: AgentUpdate) => void = () => {}
  const nodeAgent = await runNodeAgent({ dataDir, folder, version, log, onNews: news => tell(news) })

  const stays = () => isToStay && nodeAgent.keepsData()
  const orders: AgentCommands = {
    ...nodeAgent.orders,
    stay() {
      isToStay = true
    },
    leave() {
      const isLast = control.callers() === 1 && !stays()
      if (isLast) end(true)
      return isLast
    },
    end: () => end(true),
  }
  const control = await serveOrders(orders, endIfAlone)
  async function endIfAlone(): Promise<void> {
    if (control.callers() > 0) return
    if (isInstallerWaiting()) return end(true)
    const isWanted = stays() && (await isInUse())
    if (!isWanted && control.callers() === 0) end(false)
  }
  let startsAtBoot: boolean | undefined
  setInterval(async () => {
    if (isToStay && isInstalled() && startsAtBoot !== stays()) {
      startsAtBoot = stays()
      await atBoot(startsAtBoot).catch((err: unknown) =>
        log.warn(
          { 'event.action': 'no-start-at-boot', err },
          'the operating system will not start this node agent',
        ),
      )
    }
    if (isToStay || performance.now() > calledWithinMs) await endIfAlone()
  }, lookEveryMs)
  tell = control.tell
  tell(nodeAgent.news())
  await claim.folder.publish({ control: control.address })

  await nodeAgent.end(await ended)
  await claim.folder.release()
  await close()
}

await keep().catch((error: Error) => {
  process.stderr.write(`${error.message}\n`)
  process.exitCode = 1
})
process.exit()
