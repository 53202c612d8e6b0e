import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { newId } from '#shared/base/ids'
import type { Input } from '#shared/contract/service'
import type { DoorChoice } from '#shared/door/contract'
import type { Event } from '#shared/events/event'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { createSigner, newPrivateKey, type Signer } from '../../services/codes'
import { openDoor } from '../../services/door'
import { type DoorFollowOptions, followCluster } from '../../services/door/follow'
import { createLink } from '../../services/door/link'
import { found } from '../../terminal/edit-record'
import { Running } from '../../terminal/running'
import { createVenueClock, type VenueClock } from '../../terminal/venue-clock'

export type TestDoor = Awaited<ReturnType<typeof startDoor>>

/** Opens a door on a headless terminal and loads its list, without starting its background jobs. */
export async function startDoor(
  terminal: Omit<DoorFollowOptions, 'door' | 'clock'> &
    Parameters<typeof createLink>[0] & { waitMs?: number },
  choice: Partial<DoorChoice>,
) {
  const ownDir = await mkdtemp(join(tmpdir(), 'box-office-door-'))
  const running = new Running()
  running.atEnd(() => rm(ownDir, { recursive: true, force: true }))
  const clock =
    'computer' in terminal.clock ? (terminal.clock as VenueClock) : createVenueClock(terminal.clock)
  const door = await openDoor({ ...terminal, clock: clock.computer, ownDir, running })
  const link = createLink(terminal, door)
  const following = running.add(followCluster({ ...terminal, clock, door }))
  running.add(link.handingIn)
  door.connect(link)
  await door.post.open({ admitsSales: false, ...choice }, 'usher')
  await following.look()
  return {
    ...door,
    link,
    following,
    scan: async (code: string, more: Partial<Input<'door', 'scan'>> = {}) =>
      (await door.routes.scan({ scanId: newId(), way: 'in', readings: [code], ...more })).verdicts[0],
    close: () => running.close(),
  }
}

/** Enrols a till that does nothing but sign tickets. */
export async function enrolSigner(
  connection: Connection,
  terminalId: string,
  revokedAt?: string,
): Promise<Signer> {
  const signer = createSigner(terminalId, newPrivateKey())
  const since = new Date().toISOString()
  const ticketKeys = [{ publicKey: signer.publicKey, since, revokedAt }]
  const record = keyspace.terminal.encode({
    terminalId,
    name: terminalId,
    enrolledAt: since,
    folder: terminalId,
    ticketKeys,
  })
  await connection.txn({ compare: [], success: [put(keyspace.terminal.key(terminalId), record)] })
  return signer
}

/** Moves an event's start to an hour from now, bypassing the terminals. */
export async function bringToTonight(
  connection: Connection,
  eventId: string,
  more: Partial<Event> = {},
): Promise<void> {
  const kv = found(await connection.get(keyspace.event.key(eventId)), 'event', eventId)
  const start = new Date(Date.now() + 3_600_000).toISOString()
  await connection.txn({
    compare: [],
    success: [put(kv.key, keyspace.event.encode({ ...keyspace.event.read(kv), start, ...more }))],
  })
}
