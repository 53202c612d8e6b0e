import { bulkhead } from 'cockatiel'
import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import type { OfflinePackState } from '#shared/packs/contract'
import { packRules, usualPackRules } from '#shared/packs/pack'
import { type Division, keyspace } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { editRecord, found } from '../../terminal/edit-record'
import { readingAgain } from '../../terminal/read-again'
import { type OfflinePackRecords, packOf, readRecords } from './contents'
import { manualTicketsOf, nextDivision, shareOf } from './division'
import { type SavedPack, savedPacksIn } from './files'
import { keepPacks } from './keeping'
import { type OfflinePackDependencies, performanceOf, rulesOf, tillName } from './parts'
import { strikeSoldSeats } from './striking'

type OfEvent = { eventId: string }

export function createPacks(parts: OfflinePackDependencies) {
  const { replica, terminalId, paper, computer, signal: ending, log } = parts
  const files = savedPacksIn(computer.dataDir)
  const { follow, refresh } = readingAgain(parts)
  /** An older state must never overwrite a newer one. */
  const turns = bulkhead(1, Number.MAX_SAFE_INTEGER)
  /** Reads have their own queue, so that a read waiting for an unreachable cluster does not block writes. */
  const reads = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const lastRead = new Map<string, OfflinePackRecords>()

  const divisionOf = (by: Actor, eventId: string) => ({
    kind: keyspace.pack,
    key: keyspace.pack.key(eventId),
    by,
    what: performanceOf(parts, eventId).event.name,
  })

  const windowsOf = (eventId: string, division: Division) =>
    division.windows.map(till => {
      const manualTickets = manualTicketsOf(division, till)
      const free = [...performanceOf(parts, eventId).inventory.areas.values()].flatMap(area =>
        shareOf(division, area, till),
      )
      return {
        terminalId: till,
        name: tillName(parts, till),
        free: free.length,
        firstBlank: Math.min(...manualTickets),
        lastBlank: Math.max(...manualTickets),
      }
    })

  const change = (eventId: string, next: (now: SavedPack | undefined) => Promise<SavedPack>) =>
    turns.execute(async () => {
      const pack = await next(await files.read(eventId))
      ending.throwIfAborted()
      await files.write(pack)
      refresh()
      return pack
    })

  /** Works without the cluster. */
  const write = (eventId: string) =>
    change(eventId, async before => {
      const records = found(lastRead.get(eventId), 'event', eventId)
      const { at, division } = records
      const { edition } = division
      const bundle = packOf(parts, records)
      const printed = before?.edition === edition ? before.paper : undefined
      const start = replica.state.inventories.get(eventId)?.event?.value.start
      return {
        v: 1,
        eventId,
        at,
        start,
        edition,
        bundle,
        windows: windowsOf(eventId, division),
        paper: printed,
      }
    })

  /** The first till to save its pack allocates the seats, and the other tills use that allocation. */
  const save = (eventId: string) =>
    reads.execute(async () => {
      const division = await editRecord(parts, divisionOf({ username: terminalId }, eventId), now =>
        now ? { value: now } : { value: nextDivision(parts, eventId), unrecorded: true },
      )
      lastRead.set(eventId, await readRecords(parts, eventId, division))
      return write(eventId)
    })

  function remove(eventId: string) {
    lastRead.delete(eventId)
    return turns.execute(() => files.remove(eventId))
  }

  /** Records the print job before sending it, so that a restart does not print a second set of manual tickets. */
  async function print({ eventId }: OfEvent) {
    if (!paper.printsTickets()) throw new Refusal('NO_PRINTER', {})
    const note = (state: SavedPack['paper']) =>
      change(eventId, async now => ({ ...found(now, 'event', eventId), paper: state }))
    paper
      .printBundle((await note('sent')).bundle)
      .then(async isOut => isOut || note('failed'))
      .catch((err: unknown) => log.warn({ 'event.action': 'print-failed', err }, 'could not print a pack'))
  }

  async function stateOf(eventId: string): Promise<OfflinePackState> {
    const pack = await files.read(eventId)
    const tills = [...replica.state.terminals.values()].filter(({ hostedBy }) => !hostedBy)
    const shared = [...rulesOf(parts).notWindows, ...(pack?.windows ?? []).map(window => window.terminalId)]
    const leftOut = tills.filter(
      ({ terminalId: id }) => replica.state.presences.has(id) && !shared.includes(id),
    )
    return {
      leftOut: pack && leftOut.map(till => tillName(parts, till.terminalId)),
      rules: rulesOf(parts),
      tills: tills.map(till => ({ terminalId: till.terminalId, name: tillName(parts, till.terminalId) })),
      windows: pack?.windows ?? [],
      saved: pack && { at: pack.at, edition: pack.edition, paper: pack.paper, path: files.pathOf(pack) },
    }
  }

  return {
    print,
    striking: strikeSoldSeats(parts, async eventId => {
      if (lastRead.has(eventId)) await write(eventId)
      // The pack was saved before a restart.
      else if (!computer.isInFoyer && (await files.read(eventId))) await save(eventId)
    }),
    keeping: keepPacks(parts, { ...files, remove }, async (eventId, isDue) => {
      // A computer in the foyer is used by customers, who must not be able to see each other's names.
      if (computer.isInFoyer) return
      const pack = await save(eventId)
      if (isDue && !pack.paper && rulesOf(parts).prints && paper.printsTickets()) await print(pack)
    }),
    state: ({ eventId }: OfEvent, signal: AbortSignal | undefined) =>
      follow(
        () => stateOf(eventId),
        ({ kinds }) => kinds.has('config') || kinds.has('terminal'),
        signal,
      ),
    save: async (_: Actor, { eventId }: OfEvent) => void (await save(eventId)),
    async divide(by: Actor, { eventId }: OfEvent) {
      await editRecord(parts, divisionOf(by, eventId), now => {
        const value = nextDivision(parts, eventId, now)
        return { value, action: 'pack-divided', detail: { edition: value.edition, windows: value.windows } }
      })
      await save(eventId)
    },
    async setRules(by: Actor, wanted: Input<'packs', 'setRules'>) {
      const kind = keyspace.config.packs
      await editRecord(parts, { kind, key: kind.key(), by, what: kind.key() }, now => {
        const detail = packRules.strip().parse({ ...usualPackRules, ...now, ...wanted })
        return {
          value: { ...now, ...detail },
          action: 'packs-set',
          detail,
          onWritten: at => replica.reached(at),
        }
      })
    },
  }
}
