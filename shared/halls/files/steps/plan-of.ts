import { rounded } from '../../coordinate'
import { newIdFor, newSeatIds } from '../../ids'
import { type HallPlan, type PlanSeat, sectionSeatsAtMost } from '../../plan'
import type { Point } from '../../seating-blocks'
import { type DraftSeat, groupsOf, type PlanDraft, rowsOf, sectionsOf } from '../draft'
import { seatIdFor } from '../guids'
import type { Reading } from '../reading'
import { arrange, placeStanding } from './arrange'
import { pairCompanions } from './companions'
import { rejectLongNames, settleDoubles } from './labels'
import { hasPositions, partSeats, partSections, rejectFarAway, toSeatWidths } from './positions'
import { settleZones, zoneKey } from './zones'

const fixturesAtMost = 2_000

/** Turns a reader's draft into a plan, raising any open questions along the way. */
export function planOf(draft: PlanDraft, reading: Reading): HallPlan {
  rejectLongNames(draft, reading)
  settleDoubles(draft, reading)
  if (hasPositions(draft)) {
    if (draft.units === 'own') toSeatWidths(draft)
    partSections(draft, reading)
    partSeats(draft, reading)
  } else arrange(Object.assign(draft, { fixtures: [] }), reading)
  placeStanding(draft)
  rejectFarAway(draft, reading)
  const zones = settleZones(draft, reading)
  splitLargeSections(draft.seats, reading)
  const wheelchairs = pairCompanions(draft.seats, reading)
  const ids = seatIdsOf(draft.seats, reading)
  for (const { label } of draft.fixtures.splice(fixturesAtMost)) reading.reject('left-out', label)

  const seatOf = (seat: DraftSeat): PlanSeat => {
    const zone = zones.get(zoneKey(seat.zone))?.zoneId
    const wheelchair = wheelchairs.get(seat)
    return {
      seatId: ids.get(seat) ?? '',
      label: seat.label,
      x: rounded(seat.x),
      y: rounded(seat.y),
      ...(zone && { zone }),
      kind: 'seat',
      ...seat.marks,
      ...(wheelchair && { companionOf: ids.get(wheelchair) }),
    }
  }
  return {
    zones: [...zones.values()],
    sections: sectionsOf(draft.seats).map(seats => {
      const [{ section: name, level }] = seats
      const rows = rowsOf(seats).map(row => ({
        label: row[0].row,
        ...(row[0].isAtTable && { isTable: true }),
        seats: row.map(seatOf),
      }))
      return { areaId: draft.areaIds?.get(name) ?? newIdFor(name), name, ...(level && { level }), rows }
    }),
    standing: draft.standing.map(({ name, capacity, points }) => ({
      areaId: newIdFor(name),
      name: name.slice(0, 80),
      capacity,
      points: points.map(corner),
    })),
    fixtures: draft.fixtures.map(({ kind, label, points }) => ({
      fixtureId: newIdFor(kind),
      kind,
      label: label.slice(0, 40),
      points: points.map(corner),
    })),
  }
}

const corner = ({ x, y }: Point): [number, number] => [rounded(x), rounded(y)]

/** Splits large sections between rows, into `Stalls 1`, `Stalls 2`… of roughly equal size. */
function splitLargeSections(seats: readonly DraftSeat[], reading: Reading): void {
  const large = sectionsOf(seats).filter(section => section.length > sectionSeatsAtMost)
  const names = large.map(([seat]) => seat.section)
  if (reading.ask('split', names) === 'keep') return
  for (const section of large) {
    const share = section.length / Math.ceil(section.length / sectionSeatsAtMost)
    let [part, count] = [1, 0]
    for (const row of rowsOf(section))
      for (const [n, seat] of row.entries()) {
        const isFull = n === 0 && (count >= share || count + row.length > sectionSeatsAtMost)
        if (count === sectionSeatsAtMost || (isFull && count > 0)) [part, count] = [part + 1, 0]
        seat.section = `${seat.section} ${part}`
        count++
      }
  }
}

/** A seat keeps its id from the file, unless the id is too long or is shared with another seat. */
function seatIdsOf(seats: readonly DraftSeat[], reading: Reading): Map<DraftSeat, string> {
  const newSeatId = newSeatIds()
  const ids = new Map<DraftSeat, string>()
  const renamed: string[] = []
  for (const same of groupsOf(seats, seat => seat.guid))
    for (const seat of same) {
      const kept = same.length === 1 && seat.guid ? seatIdFor(seat.guid) : undefined
      if (seat.guid && !kept) renamed.push(reading.seatName(seat))
      ids.set(seat, kept ?? newSeatId())
    }
  reading.ask('new-ids', renamed)
  return ids
}
