import { join } from 'node:path'
import { Refusal } from '#shared/contract/refusals'
import { lastTillFolder } from '../../cluster/data-folder'
import type { Clock } from '../../platform/clock'
import type { DoorOptions } from '../../services/door'
import { Running } from '../../terminal/running'
import type { OfflineServices } from '../capabilities'
import type { AppOptions } from './options'

export interface KeptOfflineServices {
  /**
   * Opens the offline services on first call, in the folder that the till used at its last start.
   * @param ownDir the till's folder, once the cluster's venue is known
   * @throws Refusal `STARTING` after `close`
   */
  open(ownDir?: string): Promise<OfflineServices>
  close(): Promise<void>
}

export function keepOfflineServices(options: AppOptions, clock: Clock): KeptOfflineServices {
  const { dataDir, folder, files, log } = options
  const running = new Running()
  let opened: { ownDir: string; offlineServices: OfflineServices } | undefined
  let turn: Promise<unknown> = Promise.resolve()
  let isClosed = false
  const servePhones: NonNullable<DoorOptions['servePhones']> = async (...wanted) =>
    (await import('../web/phone-site')).servingPhones(files, log)(...wanted)

  async function open(wanted = opened?.ownDir): Promise<OfflineServices> {
    if (isClosed) throw new Refusal('STARTING', {})
    const ownDir = wanted ?? join(dataDir, await lastTillFolder(dataDir, folder))
    if (opened?.ownDir === ownDir) return opened.offlineServices
    await running.close()
    const { openOfflineServices } = await import('../capabilities')
    opened = {
      ownDir,
      offlineServices: await openOfflineServices({ ownDir, clock, log, running, servePhones }),
    }
    return opened.offlineServices
  }

  return {
    open(ownDir) {
      const opening = turn.then(() => open(ownDir))
      turn = opening.catch(() => {})
      return opening
    },
    async close() {
      isClosed = true
      await turn
      await running.close()
    },
  }
}
