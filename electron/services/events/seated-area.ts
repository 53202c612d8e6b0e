import type { Area } from '#shared/events/event'
import { areaIdOf, type Section } from '#shared/halls/venue'
import type { Op } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { claimKey, keyspace } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'

/** The area through which an event sells a section. */
export function seatedArea(eventId: string, section: Section): Area & { kind: 'seated' } {
  const { venueId, sectionId, name, version: sectionVersion } = section
  const seats = section.rows.flatMap(row => row.seats)
  const capacity = seats.reduce((end, { slot }) => Math.max(end, slot + 1), 0)
  const places = seats.filter(seat => !seat.insteadOf).length
  const area = { eventId, areaId: areaIdOf(section), name, venueId, sectionId, sectionVersion, capacity }
  return { kind: 'seated', ...area, ...(places !== capacity && { places }) }
}

/** Blocks the section's seats that are held back for every performance, except those in `skip`. */
export function heldBack(
  by: Actor,
  eventId: string,
  section: Section,
  skip?: (slot: number) => boolean,
): Op[] {
  const areaId = areaIdOf(section)
  return section.rows.flatMap(row =>
    row.seats.flatMap(({ slot, heldFor: kind }) => {
      if (!kind || skip?.(slot)) return []
      const block = keyspace.claim.encode({ state: 'block', kind, reason: '', by: by.username })
      return [put(claimKey({ eventId, areaId, slot }), block)]
    }),
  )
}
