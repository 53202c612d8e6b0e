import { join } from 'node:path'
import { backgroundJob } from '../../cluster/background-job'
import type { OfflineServiceRoutes, OwnFiles } from '../../terminal/offline-service'
import { type DoorClusterLink, decide } from './decide'
import { DoorList } from './list'
import { readList, writeList } from './list/file'
import { createLooks } from './looks'
import { openOwnScans } from './own-scans'
import { keepPost, type Phones } from './post'
import { type DoorParts, doorRoutes } from './routes'

/** This till's door. It starts from the data on disk, and uses the cluster whenever it is reachable. */
export interface Door extends DoorParts {
  routes: OfflineServiceRoutes<'door'>
  connect(link: DoorClusterLink | undefined): void
  /** Writes the list to disk. Failures are logged. */
  save(): Promise<void>
}

export interface DoorOptions extends OwnFiles {
  /** Serves the door screen to phones that have the code. Falls back to another port if the requested port is in use. */
  servePhones?(routes: Door['routes'], wanted: { code: string; port: number }): Promise<Phones>
  /** How long an usher waits for the cluster. */
  waitMs?: number
}

/** A longer timeout for sales and API calls, where no usher is waiting for the result. */
const unwatchedWaitMs = 5_000
const saveEveryMs = 5_000
/** An unchanged list is saved too, to keep its timestamp current. */
const saveAtLeastEveryMs = 5 * 60_000

const noPhones = () => Promise.reject(new Error('This door serves no phones'))

export async function openDoor(options: DoorOptions): Promise<Door> {
  const { ownDir, clock, log, running, servePhones = noPhones, waitMs = 50 } = options
  const listPath = join(ownDir, 'door-list.ndjson')
  const complain = (err: unknown) =>
    log.warn({ 'event.action': 'door-list-not-kept', err }, 'could not save the door list to disk')
  const list = new DoorList(clock)
  await readList(listPath, list, log).catch(complain)
  const own = running.add(await openOwnScans(join(ownDir, 'door-scans.ndjson'), list, options))
  const looks = running.add(createLooks())
  const post = running.add(
    await keepPost(join(ownDir, 'door.json'), {
      list,
      log,
      listen: wanted => servePhones(routes, wanted),
      onChange: looks.wake,
    }),
  )
  let link: DoorClusterLink | undefined
  let saving = Promise.resolve()
  let savedAtMs = list.whole?.atMs ?? 0
  list.isChanged = false

  const isAlone = () => !link?.isLive()
  const parts: DoorParts = {
    list,
    own,
    post,
    looks,
    isAlone,
    decide(request, comers) {
      const isWatched = request.how === 'scan' || request.how === 'name'
      const way = isWatched
        ? { link: isAlone() ? undefined : link, waitMs }
        : { link, waitMs: unwatchedWaitMs }
      return decide(parts, way, request, comers)
    },
  }
  const routes: Door['routes'] = doorRoutes(parts)

  function save(): Promise<void> {
    list.isChanged = false
    savedAtMs = list.whole?.atMs ?? 0
    saving = saving.then(() => writeList(listPath, list)).catch(complain)
    return saving
  }
  const saveIfDue = () =>
    list.whole && (list.isChanged || list.whole.atMs - savedAtMs > saveAtLeastEveryMs) ? save() : saving

  const upkeep = backgroundJob(options, {
    name: 'door',
    does: 'serve the door’s phones',
    everyMs: saveEveryMs,
    atOnce: true,
    work: async () => void (await Promise.all([post.look(), saveIfDue()])),
    onClose: saveIfDue,
  })
  running.add(upkeep).begin()

  return {
    ...parts,
    routes,
    save,
    connect(next) {
      link = next
    },
  }
}
