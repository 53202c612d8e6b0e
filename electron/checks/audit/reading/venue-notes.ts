import { keyspace, planKey } from '../../../data/keyspace'
import { type NamedNote, noteOf } from './notes'

/** Collects facts about what is on sale. */
export const venueNotes: NamedNote[] = [
  noteOf(keyspace.event, ({ key, value }, { facts }) => {
    facts.events.set(value.eventId, value.currency)
    facts.eventStarts.set(value.eventId, Date.parse(value.start))
    if (value.plan) facts.eventPlans.set(key, planKey(value.plan))
    if (value.move?.done === false) facts.moving.add(value.eventId)
  }),

  noteOf(keyspace.importRun, ({ value }, { facts }) => {
    if (value.state === 'taken-back') facts.importsTakenBack.push(value.importId)
  }),

  noteOf(keyspace.plan, ({ key, value: { state, sections } }, { facts }) => {
    facts.plans.set(key, { isDraft: state === 'draft', sectionIds: sections.map(one => one.sectionId) })
  }),

  noteOf(keyspace.area, ({ key, value }, { facts }) => {
    const { eventId, areaId, capacity } = value
    const area = { key, eventId, areaId, capacity }
    if (value.kind === 'general-admission') facts.areas.set(key, { ...area, kind: value.kind })
    else {
      const { kind, venueId, sectionId, sectionVersion } = value
      const sectionKey = keyspace.section.key(venueId, sectionId)
      facts.areas.set(key, { ...area, kind, sectionKey, sectionVersion })
    }
  }),

  noteOf(keyspace.section, ({ key, value: { version, rows } }, { facts }) => {
    const seats = rows.flatMap(row => row.seats)
    const zones = new Map(seats.map(({ slot, zone }) => [slot, zone]))
    const insteadOf = new Map(seats.flatMap(seat => (seat.insteadOf ? [[seat.slot, seat.insteadOf]] : [])))
    facts.sections.set(key, { version, zones, insteadOf })
  }),

  noteOf(keyspace.ticketType, ({ key, value: { eventId, sells, prices } }, { facts, shared }) => {
    facts.ticketTypes.set(key, {
      eventId,
      areaId: sells.by === 'area' ? sells.areaId : undefined,
      zones: sells.by === 'zones' ? sells.zones.map(shared) : [],
      priceTypes: prices.map(({ priceType }) => shared(priceType)),
    })
  }),
]
