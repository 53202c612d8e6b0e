import type { Availability, ProgrammeUpdate } from '#shared/api/http/programme'
import { canBeTaken } from '#shared/selling/occupancy'
import {
  publishedLeft,
  type Replica,
  rivalSlots,
  shownState,
  shownText,
  type Touched,
} from '../../data/replica'

/** The maximum number of missed changes that a client can catch up on without a full snapshot. */
const remembered = 1_000

/**
 * The updates for one event. A reader's only state is a revision. All changes since that revision are merged into one
 * message, so slow readers need no queue. Readers at the same revision share a message.
 */
export interface Channel {
  /** The revision of the last change. */
  readonly revision: number
  availability(): Availability
  /** The revision that a position refers to, or 0 if this cluster did not issue the position. */
  revisionAt(position: string | undefined): number
  since(revision: number): ProgrammeUpdate
  /** Like `since`, but serialised as JSON bytes. */
  bytesSince(revision: number): Buffer
  /** Records a change from the replica. @returns whether it affects this event */
  take(touched: Touched, revision: number): boolean
}

interface ChannelChange {
  revision: number
  slots: ReadonlyMap<string, ReadonlySet<number>> | undefined
  isEdited: boolean
}

export function openChannel(replica: Replica, eventId: string): Channel {
  let { revision } = replica.state
  /** A reader at this revision or later can catch up from `past`. */
  let knownSince = revision
  let past: ChannelChange[] = []
  let whole: Availability | undefined
  const bytes = new Map<number, Buffer>()

  const venue = () => replica.state.inventories.get(eventId)
  const head = () => ({ position: `${replica.epoch}.${revision}`, left: publishedLeft(venue()) })
  const isKnown = (from: number) => from >= knownSince && from <= replica.state.revision

  function availability(): Availability {
    whole ??= {
      type: 'availability',
      ...head(),
      areas: [...(venue()?.areas ?? [])].flatMap(([areaId, kept]) =>
        kept.area ? { areaId, notFree: bitsOf(shownText(kept, kept.area.value.capacity)) } : [],
      ),
    }
    return whole
  }

  function since(from: number): ProgrammeUpdate {
    if (!isKnown(from)) return availability()
    const missed = past.slice(past.findLastIndex(change => change.revision <= from) + 1)
    const areas = [...(venue()?.areas ?? [])].flatMap(([areaId, kept]) => {
      const touched = missed.flatMap(({ slots }) => [...(slots?.get(areaId) ?? [])])
      const slots = [...new Set(touched.flatMap(slot => [slot, ...rivalSlots(kept, slot)]))]
      const isFree = (slot: number) => canBeTaken(shownState(kept, slot))
      return slots.length > 0
        ? { areaId, notFree: slots.filter(slot => !isFree(slot)), free: slots.filter(isFree) }
        : []
    })
    return { type: 'change', ...head(), areas, isEdited: missed.some(({ isEdited }) => isEdited) }
  }

  return {
    get revision() {
      return revision
    },
    availability,
    since,
    revisionAt(position = '') {
      const [, epoch, number] = /^(.*)\.(\d+)$/.exec(position) ?? []
      return epoch === replica.epoch && isKnown(Number(number)) ? Number(number) : 0
    },
    bytesSince(from) {
      const made = bytes.get(from) ?? Buffer.from(JSON.stringify(since(from)))
      bytes.set(from, made)
      return made
    },
    take(touched, now) {
      const slots = touched.slots.get(eventId)
      const isEdited = touched.edited.has(eventId)
      if (touched.anew || touched.rebuilt.has(eventId)) [past, knownSince] = [[], now]
      else if (slots || isEdited) past.push({ revision: now, slots, isEdited })
      else return false
      if (past.length > remembered) knownSince = past.shift()?.revision ?? knownSince
      revision = now
      whole = undefined
      bytes.clear()
      return true
    },
  }
}

/** A base64 bitmap of the unavailable slots, which ends at the last unavailable one. 50,000 seats take at most 8.4 kB. */
function bitsOf(states: string): string {
  const bits = Buffer.alloc(Math.ceil(states.length / 8))
  for (let slot = 0; slot < states.length; slot++)
    if (!canBeTaken(states[slot])) bits[slot >> 3] = (bits[slot >> 3] ?? 0) | (1 << (slot & 7))
  return bits.subarray(0, bits.findLastIndex(byte => byte > 0) + 1).toString('base64')
}
