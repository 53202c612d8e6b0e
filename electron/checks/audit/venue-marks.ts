import { allUnder } from '../../cluster/etcd/all-under'
import type { Connection } from '../../cluster/etcd/model'
import { type Decoded, keyspace, restoreEpochKey, type StoredTerminal } from '../../data/keyspace'
import { auditPart } from '../../data/keyspace/audit-chain'

const { era: restoreEpoch, terminal, event, ledger: sequences, audit, venue, config } = keyspace

/** The details that identify a venue, in a cluster or a backup. */
export interface VenueMarks {
  /** Absent before format version 5. */
  houseId?: string | undefined
  tills: StoredTerminal[]
  eventIds: string[]
}

/** Which venue a backup belongs to, and how recent its data is. */
export interface VenueInBackup extends VenueMarks {
  name?: string | undefined
  /** The time of the backup's last audit record. */
  lastAt?: string | undefined
  ledgers: Record<string, { lastAudit: number; lastOrder: number }>
}

/** Two venues differ if their tills were enrolled at different times. Without any tills, there is no way to tell. */
export function isAnotherVenue(one: Omit<VenueMarks, 'eventIds'>, other: typeof one): boolean {
  if (one.houseId !== undefined && one.houseId === other.houseId) return false
  const isShared = ({ terminalId, enrolledAt }: StoredTerminal) =>
    other.tills.some(till => till.terminalId === terminalId && till.enrolledAt === enrolledAt)
  return one.tills.length > 0 && other.tills.length > 0 && !one.tills.some(isShared)
}

/** Skips corrupt values, which the audit reports. */
function readable<Value>(kind: { decode(text: string): Decoded<Value> }, kv?: { value: string }) {
  const decoded = kv && kind.decode(kv.value)
  return decoded?.ok ? decoded.value : undefined
}

export async function readVenueMarks(connection: Connection): Promise<VenueMarks> {
  const [ofRestoreEpoch, tills, events] = await Promise.all([
    connection.get(restoreEpochKey),
    allUnder(connection, terminal.prefix()),
    allUnder(connection, event.prefix(), { keysOnly: true }),
  ])
  return {
    houseId: readable(restoreEpoch, ofRestoreEpoch)?.houseId,
    tills: tills.flatMap(kv => readable(terminal, kv) ?? []),
    eventIds: events.flatMap(({ key }) => event.parts(key) ?? []),
  }
}

export async function readAllSequences(connection: Connection): Promise<VenueInBackup['ledgers']> {
  const allSequences: VenueInBackup['ledgers'] = {}
  for (const kv of await allUnder(connection, sequences.prefix())) {
    const [terminalId] = sequences.parts(kv.key) ?? []
    const { lastAudit = 0, lastOrder = 0 } = readable(sequences, kv) ?? {}
    if (terminalId) allSequences[terminalId] = { lastAudit, lastOrder }
  }
  return allSequences
}

export async function readVenueInBackup(copy: Connection): Promise<VenueInBackup> {
  const allSequences = await readAllSequences(copy)
  const lastRecords = await Promise.all(
    Object.entries(allSequences).map(([till, { lastAudit }]) =>
      copy.get(audit.key(till, auditPart(lastAudit))),
    ),
  )
  // A wrong clock or `populate` can produce future-dated records.
  const times = lastRecords
    .flatMap(kv => readable(audit, kv)?.at ?? [])
    .filter(at => Date.parse(at) <= Date.now())
  const chosen = readable(config.venue, await copy.get(config.venue.key()))
  const venues = await allUnder(copy, venue.prefix())
  const own = venues.find(({ key }) => chosen && key === venue.key(chosen.venueId)) ?? venues[0]
  const name = readable(venue, own)?.name
  return { ...(await readVenueMarks(copy)), name, lastAt: times.sort().at(-1), ledgers: allSequences }
}
