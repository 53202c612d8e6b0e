import { UnreadableFile } from '../../../files/unreadable'
import { newIdFor } from '../../ids'
import { zonesAtMost } from '../../plan'
import type { Zone } from '../../venue'
import { groupsOf, type PlanDraft } from '../draft'
import type { Reading } from '../reading'
import { inCountingOrder, kindHintedBy } from '../words'

export const zoneKey = (name = ''): string => name.trim().toLowerCase()

/** Resolves each seat's zone, and infers seat kinds from zone names. @returns the zones by `zoneKey` */
export function settleZones({ seats, zones: declared }: PlanDraft, reading: Reading): Map<string, Zone> {
  const known = new Set(declared?.map(({ name }) => zoneKey(name)))
  const unknown = declared ? seats.filter(seat => zoneKey(seat.zone) && !known.has(zoneKey(seat.zone))) : []
  const bare = seats.filter(seat => !zoneKey(seat.zone))
  const unknownNames = unknown.map(seat => seat.zone ?? '')
  if (reading.ask('unknown-zone', unknownNames) === 'none') for (const seat of unknown) seat.zone = undefined
  readKinds(seats, reading)
  const answer = reading.ask('no-zone', bare.map(bare.length > 3 ? reading.rowName : reading.seatName))
  if (answer !== 'none')
    for (const seat of bare)
      seat.zone = answer === 'one-zone' ? reading.names.zone : seat.section.slice(0, 60)
  const used = inCountingOrder([...new Set(seats.map(({ zone = '' }) => zone))], name => name)
  const named = [...(declared ?? []), ...used.map(name => ({ name, colour: undefined }))]
  const zones = groupsOf(named, ({ name }) => zoneKey(name)).flatMap(([{ name, colour }]) =>
    zoneKey(name) && name.length <= 60
      ? { zoneId: newIdFor(name), name: name.trim(), ...(colour && { colour }) }
      : [],
  )
  if (zones.length > zonesAtMost) throw new UnreadableFile('too-many-zones', zonesAtMost)
  return new Map(zones.map(zone => [zoneKey(zone.name), zone]))
}

function readKinds(seats: PlanDraft['seats'], reading: Reading): void {
  const unmarked = seats.filter(seat => !seat.marks?.kind)
  const telling = groupsOf(unmarked, seat => seat.zone).flatMap(group => {
    const kind = kindHintedBy(group[0].zone ?? '')
    return kind ? group.map(seat => ({ seat, kind })) : []
  })
  const names = telling.map(({ seat }) => seat.zone ?? '')
  if (reading.ask('kinds', names) === 'read')
    for (const { seat, kind } of telling) seat.marks = { ...seat.marks, kind }
}
