import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { Hall } from '#shared/halls/halls'
import { coded } from '#shared/languages/coded'
import { removePrefix } from '../../cluster/etcd/txn'
import { keyspace, prefixEnd } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { editRecord, found, type RecordChange } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { editorOf, eventsOf } from './listing'

export type HallsOptions = Uses<'connection' | 'replica' | 'auditLog' | 'clock' | 'terminalId'>

type HallEdits = Service<'halls', 'create' | 'edit' | 'remove' | 'nameLayout' | 'open' | 'close'>

/** Changes a hall's own record: its name, its layouts, and who is editing it. */
export function createHallEdits(options: HallsOptions): HallEdits {
  const { replica, clock, terminalId } = options
  const onWritten = replica.reached.bind(replica)
  const edit = async (by: Actor, hallId: string, change: (hall?: Hall) => RecordChange<Hall | undefined>) => {
    await editRecord(
      options,
      { kind: keyspace.hall, key: keyspace.hall.key(hallId), by, what: coded.thing.hall() },
      change,
    )
  }
  const editFound = (by: Actor, hallId: string, change: (hall: Hall) => RecordChange<Hall>) =>
    edit(by, hallId, hall => change(found(hall, 'hall', hallId)))

  return {
    create: (by, { hallId, name, licensedCapacity, layoutId, layoutName }) =>
      edit(by, hallId, before => {
        if (before) return { value: before }
        const layouts = [{ layoutId, name: layoutName }]
        const value = { hallId, name, licensedCapacity: licensedCapacity ?? undefined, layouts }
        return { value, action: 'hall-created', detail: { name }, onWritten }
      }),

    edit: (by, { hallId, name, licensedCapacity }) =>
      editFound(by, hallId, hall => ({
        value: { ...hall, name, licensedCapacity: licensedCapacity ?? undefined },
        action: 'hall-edited',
        detail: { name, licensedCapacity },
      })),

    remove: (by, { hallId }) =>
      edit(by, hallId, hall => {
        if (!hall) return { value: undefined }
        const { name } = hall
        const performances = eventsOf(replica.state).filter(({ plan }) => plan?.hallId === hallId).length
        if (performances > 0) throw new Refusal('HALL_IN_USE', { name, performances })
        const key = keyspace.event.prefix()
        const revision = replica.state.revision + 1
        return {
          value: undefined,
          compare: [{ key, rangeEnd: prefixEnd(key), target: 'mod', is: '<', revision }],
          // The sections are kept, so that their slots are never reused for other seats.
          also: [removePrefix(keyspace.plan.prefix(hallId)), removePrefix(keyspace.planText.prefix(hallId))],
          action: 'hall-removed',
          detail: { name },
          onWritten,
        }
      }),

    nameLayout: (by, { hallId, layoutId, name }) =>
      editFound(by, hallId, hall => {
        const at = hall.layouts.findIndex(layout => layout.layoutId === layoutId)
        const layout = { ...hall.layouts[at], layoutId, name }
        const layouts = at < 0 ? [...hall.layouts, layout] : hall.layouts.with(at, layout)
        return { value: { ...hall, layouts }, action: 'layout-named', detail: { layoutId, name }, onWritten }
      }),

    open: (by, { hallId, editorId, takeOver }) =>
      editFound(by, hallId, hall => {
        if (hall.editor?.editorId === editorId) return { value: hall }
        const { username } = by
        const value = { ...hall, editor: { editorId, username, terminalId, since: instantOf(clock) } }
        const other = editorOf(replica.state, hall)
        if (!other || other.username === username) return { value, unrecorded: true }
        if (!takeOver) throw new Refusal('HALL_TAKEN', { name: other.name })
        return { value, action: 'hall-taken-over', detail: { from: other.username } }
      }),

    close: (by, { hallId, editorId }) =>
      edit(by, hallId, hall =>
        hall?.editor?.editorId === editorId
          ? { value: { ...hall, editor: undefined }, unrecorded: true }
          : { value: hall },
      ),
  }
}
