import type { Service } from '#shared/contract/service'
import type { UpdatesState } from '#shared/tills/updates-contract'
import { type BackgroundJob, backgroundJob } from '../../../cluster/background-job'
import { type ObservableState, type ReplicaState, toldState } from '../../../data/replica'
import { instantOf } from '../../../platform/clock'
import { isNewer } from '../../../platform/installation/versions'
import { buildTarget } from '../../../platform/os'
import type { PersistedValue } from '../../../terminal/kept'
import type { Uses } from '../../../terminal/uses'
import { installUpdate, type Update } from './install'
import type { restartStops } from './restart-stops'
import { readRelease, readTypedSource } from './source'

const beforeShowMs = 3 * 3_600_000

/**
 * The reason why a till must not restart for an update now, or undefined if a restart is safe.
 * @param terminalId the till that would restart; undefined if it runs the nodes, in which case all tills would stop
 */
function whyNotNow(
  { baskets, inventories }: ReplicaState,
  terminalId: string | undefined,
  nowMs: number,
): 'baskets' | 'show' | undefined {
  for (const basket of baskets.values())
    if (terminalId === undefined || basket.value.terminalId === terminalId) return 'baskets'
  for (const { event } of inventories.values()) {
    if (!event || ['draft', 'cancelled', 'archived'].includes(event.value.status)) continue
    const beginsInMs = Date.parse(event.value.start) - nowMs
    if (beginsInMs >= 0 && beginsInMs <= beforeShowMs) return 'show'
  }
  return undefined
}

export interface Updates
  extends ObservableState<UpdatesState>,
    Service<'updates', 'lookIn' | 'install'>,
    BackgroundJob {}

interface UpdatesOptions extends Uses<'replica' | 'terminalId' | 'clock' | 'log'> {
  version: string
  source: PersistedValue<string | undefined>
  /** Where updates are unpacked; undefined if this till cannot install updates. */
  versionsDir: (() => string) | undefined
  restartStops(): ReturnType<typeof restartStops>
  onNewer(version: string | undefined): void
  restart(): void
}

/** Checks for a newer version at startup and every hour. Installs it only when an admin asks. */
export async function createUpdates(options: UpdatesOptions): Promise<Updates> {
  const { version, versionsDir, replica, terminalId, clock, log } = options
  let source = await options.source.read()
  let update: Update | undefined
  const { set, ...told } = toldState<UpdatesState>({ version, source })

  async function work(): Promise<void> {
    const from = source
    const found = from === undefined ? undefined : await readRelease(from)
    if (from !== source || told.state().isInstalling) return
    const newer = typeof found === 'object' && isNewer(found.version, version) ? found : undefined
    const archive = versionsDir && newer?.isTrusted ? newer.archives[buildTarget] : undefined
    update = from && newer && archive ? { ...archive, source: from, version: newer.version } : undefined
    options.onNewer(newer?.version)
    set({
      version,
      source,
      lookedAt: found && instantOf(clock),
      newer: newer && { version: newer.version, canInstall: update !== undefined },
      problem: typeof found === 'string' ? found : undefined,
    })
  }
  const looking = backgroundJob(options, {
    name: 'updates',
    does: 'check for updates',
    everyMs: 3_600_000,
    atOnce: true,
    work,
  })

  return {
    ...told,
    ...looking,
    async lookIn(input) {
      const wanted = input.source === null ? undefined : readTypedSource(input.source, source)
      await options.source.write(wanted)
      source = wanted
      await looking.look()
    },
    async install() {
      if (!update || !versionsDir || told.state().isInstalling) return
      const folder = versionsDir()
      set({ ...told.state(), isInstalling: true, problem: undefined })
      const obstacle = () => {
        const stops = options.restartStops()
        return stops === 'majority'
          ? stops
          : whyNotNow(replica.state, stops === 'all' ? undefined : terminalId, clock.now())
      }
      const problem = await installUpdate(update, folder, obstacle).catch((error: unknown) => {
        log.warn({ 'event.action': 'update-failed', err: error }, 'could not install an update')
        return 'failed' as const
      })
      if (problem) return set({ ...told.state(), isInstalling: false, problem })
      log.info({ 'event.action': 'update-installed' }, `installed version ${update.version}`)
      options.restart()
    },
  }
}
