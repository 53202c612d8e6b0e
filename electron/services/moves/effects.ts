import type { MoveEffects } from '#shared/moves/contract'
import { type MoveObstacle, obstacleOf } from '#shared/moves/obstacles'
import { keyspace } from '../../data/keyspace'
import { ownerOf } from './reading'
import type { Survey } from './survey'

/** Summarises a survey as counts and names for the manager. */
export function effectsOf(survey: Survey): MoveEffects {
  const { before, after, concerned, fateOf } = survey
  const old = [...before.seating.seats()]
  const stay = old.filter(seat => after.seating.at(seat)).length
  const tickets = [...before.claims.values()].filter(ownerOf).length
  const changed = concerned.filter(ownerOf)
  const displaced = changed.filter(one => fateOf(one) === 'displaced').length
  return {
    seats: { stay, vanish: old.length - stay, added: [...after.seating.seats()].length - stay },
    tickets: { stay: tickets - changed.length, relabelled: changed.length - displaced, displaced },
    blocks: { lifted: survey.lifted.length, added: survey.held.length },
    standing: survey.standing.effects,
    unsold: unsoldIn(survey),
    obstacles: obstaclesTo(survey),
  }
}

/**
 * A move never takes a place out of a basket, because the customer may already have paid, or a card may be being charged
 * for an exchange. The move waits until the basket is sold or released.
 */
export function obstaclesTo({ before, target, standing, concerned }: Survey): MoveObstacle[] {
  const tills = concerned.flatMap(({ claim }) => (claim?.state === 'hold' ? [claim.terminalId] : []))
  const missing = concerned.filter(({ claim }) => claim?.state === 'block').length
  return [
    before.event.status === 'cancelled' && obstacleOf('cancelled'),
    target.plan.state !== 'published' && obstacleOf('retired'),
    before.event.move?.done === false && obstacleOf('moving'),
    ...standing.obstacles,
    missing > 0 && obstacleOf('missing-sale', missing),
    tills.length > 0 && obstacleOf('held', tills.length, tills),
  ].filter(one => one !== false)
}

function unsoldIn({ before, after, target }: Survey): string[] {
  const sells = before.ticketTypes.map(kv => keyspace.ticketType.read(kv).sells)
  const soldZones = new Set(sells.flatMap(one => (one.by === 'zones' ? one.zones : [])))
  const soldAreas = new Set(sells.flatMap(one => (one.by === 'area' ? [one.areaId] : [])))
  const zones = new Set([...after.seating.seats()].map(({ seat }) => seat.zone))
  return [
    ...target.plan.zones.filter(({ zoneId }) => zones.has(zoneId) && !soldZones.has(zoneId)),
    ...target.plan.standing.filter(({ areaId }) => after.areas.has(areaId) && !soldAreas.has(areaId)),
  ].map(({ name }) => name)
}
