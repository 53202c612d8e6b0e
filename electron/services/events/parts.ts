import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { type Event, type TicketType, ticketTypesAtMost } from '#shared/events/event'
import { coded } from '#shared/languages/coded'
import type { KeyValue } from '../../cluster/etcd/model'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace, prefixEnd } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { withChangedFields } from '../../terminal/changed-fields'
import { editRecord, found } from '../../terminal/edit-record'
import { claimedOf, nothingClaimed, requireNothingClaimed } from './claimed'
import { editType, eventEdit, isToSet, readTypes, requireNotCancelled, rewritten } from './edits'
import { listedPrices } from './lists/listed-prices'
import { type MakingOptions, ticketTypeOf } from './making'
import { areaOf, type MadeArea, requireSells } from './new-areas'

/** Edits an event's parts while it is on sale. Removing a part that is already gone does nothing. */
export const createEventParts = (options: MakingOptions) => ({
  ...areaEdits(options),
  ...ticketTypeEdits(options),
  ...ticketTypeRemoval(options),
})

function areaEdits(options: MakingOptions): Service<'events', `${'add' | 'rename' | 'remove'}Area`> {
  const { connection } = options
  return {
    addArea(by, { eventId, area: wanted }) {
      const areaId = wanted.kind === 'seated' ? wanted.sectionId : wanted.areaId
      return editRecord(options, areaEdit(by, eventId, areaId), async before => {
        const { kv, event } = await openEvent(options, eventId)
        const { area: value, unchangedSection } = await areaOf(connection, event, wanted)
        if (before) {
          // A retry of the same step after a lost response.
          if (keyspace.area.encode(before) === keyspace.area.encode(value)) return { value }
          throw new Refusal('EDITED_MEANWHILE', { what: value.name })
        }
        const compare = [unchanged(kv.key, kv.modRevision), ...(unchangedSection ? [unchangedSection] : [])]
        return { value, compare, action: 'area-added', detail: wanted }
      })
    },

    renameArea: (by, { eventId, areaId, seen, wanted: name }) =>
      editRecord(options, areaEdit(by, eventId, areaId), stored => {
        const area = found(stored, 'area', areaId)
        if (!isToSet(area.name, { now: area.name, seen, wanted: name })) return { value: area }
        return { value: { ...area, name }, action: 'area-renamed', detail: { from: area.name, to: name } }
      }),

    /** A concurrent hold fails because this rewrites its ticket type. A concurrent block fails because it checks the area. */
    async removeArea(by, { eventId, areaId }) {
      await editRecord(options, areaEdit(by, eventId, areaId), async area => {
        if (!area) return { value: undefined }
        const { name } = area
        const types = await readTypes(connection, eventId)
        const ticketNames = types.kvs
          .map(type => keyspace.ticketType.read(type))
          .flatMap(({ sells, name }) => (sells.by === 'area' && sells.areaId === areaId ? [name] : []))
        if (ticketNames.length > 0) throw new Refusal('STILL_SOLD_BY', { name, ticketNames })
        await requireNothingClaimed(connection, { name, eventId, areaId })
        const compare = [...types.unchanged, nothingClaimed(eventId, areaId)]
        return { value: undefined, compare, also: rewritten(types), action: 'area-removed', detail: { name } }
      })
    },
  }
}

function ticketTypeEdits(
  options: MakingOptions,
): Service<'events', 'addTicketType' | 'editTicketType' | 'orderTicketTypes'> {
  const { connection } = options
  return {
    addTicketType(by, { eventId, ticketType: wanted }) {
      const kind = keyspace.ticketType
      return editRecord(
        options,
        { kind, key: kind.key(eventId, wanted.type), by, what: coded.thing.performance() },
        async before => {
          const { event, kv } = await openEvent(options, eventId)
          const types = await readTypes(connection, eventId)
          const rank = before?.rank ?? Math.max(-1, ...types.kvs.map(other => kind.read(other).rank)) + 1
          const value = ticketTypeOf(eventId, wanted, rank)
          if (before) {
            if (kind.encode(before) === kind.encode(value)) return { value }
            throw new Refusal('EDITED_MEANWHILE', { what: value.name })
          }
          if (types.kvs.length >= ticketTypesAtMost)
            throw new Refusal('LIMIT_EXCEEDED', {
              name: coded.thing.ticketTypesInEvent(),
              limit: ticketTypesAtMost,
            })
          requireSells([value], await areasOf(options, event))
          const { also, ...listed } = await listedPrices(options, wanted.prices)
          const compare = [unchanged(kv.key, kv.modRevision), ...types.unchanged, ...listed.compare]
          return { value, compare, also, action: 'ticket-type-added', detail: wanted }
        },
      )
    },

    editTicketType: (by, { seen, wanted, ...step }) =>
      editType(options, by, step, value => {
        const { note: before, ...rest } = value
        const now = { name: value.name, note: before ?? '', validOn: value.validOn }
        const next = withChangedFields(value.name, {
          now,
          seen: { validOn: undefined, ...seen },
          wanted: { validOn: undefined, ...wanted },
        })
        if (!next) return { value }
        const { name, note, validOn } = next
        return {
          value: { ...rest, name, validOn, ...(note && { note }) },
          action: 'ticket-type-edited',
          detail: { from: now, to: next },
        }
      }),

    async orderTicketTypes(by, { eventId, types: wanted }) {
      const kind = keyspace.ticketType
      const place = ({ type }: TicketType) => (wanted.includes(type) ? wanted.indexOf(type) : wanted.length)
      let ordered: TicketType[] = []
      await editRecord(options, eventEdit(by, eventId), async event => {
        const types = await readTypes(connection, eventId)
        const before = types.kvs.map(kind.edit).sort((a, b) => place(a) - place(b) || a.rank - b.rank)
        ordered = before.map((type, rank) => ({ ...type, rank }))
        const moved = ordered.filter(({ rank }) => before[rank]?.rank !== rank)
        if (moved.length === 0) return { value: event }
        return {
          value: event,
          compare: types.unchanged,
          also: moved.map(type => put(kind.key(eventId, type.type), kind.encode(type))),
          action: 'ticket-types-ordered',
          detail: { types: ordered.map(({ type }) => type) },
        }
      })
      return ordered
    },
  }
}

function ticketTypeRemoval(options: MakingOptions): Service<'events', 'removeTicketType'> {
  const { connection, auditLog } = options
  return {
    /**
     * Closes the ticket type first, so that no new hold appears between counting its claims and removing it.
     * @throws Refusal `STILL_CLAIMED`; the ticket type then returns to its previous state
     */
    async removeTicketType(by, { eventId, type }) {
      const key = keyspace.ticketType.key(eventId, type)
      const kv = await connection.get(key)
      if (!kv) return
      const { name, state } = keyspace.ticketType.edit(kv)
      const setState = (value: TicketType['state']) =>
        editType(options, by, { eventId, type }, before => ({
          value: { ...before, state: value },
          action: 'sale-state-set',
          detail: { state: value },
        }))
      const requireNone = async () => {
        const claimed = await claimedOf(connection, eventId, type)
        if (claimed > 0) throw new Refusal('STILL_CLAIMED', { name, claimed })
      }
      await requireNone()
      if (state === 'on-sale') await setState('closed')
      const closed = found(await connection.get(key), 'ticket type', type)
      // Someone has reopened the ticket type.
      if (keyspace.ticketType.read(closed).state !== 'closed')
        throw new Refusal('EDITED_MEANWHILE', { what: name })
      try {
        await requireNone()
      } catch (error) {
        if (state === 'on-sale') await setState('on-sale')
        throw error
      }
      const event = found(await connection.get(keyspace.event.key(eventId)), 'event', eventId)
      const { succeeded } = await auditLog.administer({
        compare: [unchanged(key, closed.modRevision), unchanged(event.key, event.modRevision)],
        // Write the event back with the same value. This forces a retry of any edit that has already read the ticket
        // types.
        success: [remove(key), put(event.key, event.value)],
        entry: { actor: by.username, action: 'ticket-type-removed', subject: key, detail: { name } },
      })
      if (!succeeded) throw new Refusal('EDITED_MEANWHILE', { what: name })
    },
  }
}

function areaEdit(by: Actor, eventId: string, areaId: string) {
  return {
    kind: keyspace.area,
    key: keyspace.area.key(eventId, areaId),
    by,
    what: coded.thing.performance(),
  }
}

async function areasOf({ connection }: MakingOptions, { eventId }: Event): Promise<MadeArea[]> {
  const prefix = keyspace.area.prefix(eventId)
  const { kvs } = await connection.range(prefix, prefixEnd(prefix))
  return Promise.all(
    kvs.map(async kv => {
      const area = keyspace.area.read(kv)
      if (area.kind !== 'seated') return { area }
      const section = await connection.get(keyspace.section.key(area.venueId, area.sectionId))
      return { area, ...(section && { section: keyspace.section.read(section) }) }
    }),
  )
}

/** @throws Refusal `NOT_ON_SALE` for a cancelled event, to which nothing can be added */
async function openEvent(
  { connection }: MakingOptions,
  eventId: string,
): Promise<{ kv: KeyValue; event: Event }> {
  const kv = found(await connection.get(keyspace.event.key(eventId)), 'event', eventId)
  const event = keyspace.event.edit(kv)
  requireNotCancelled(event)
  return { kv, event }
}
