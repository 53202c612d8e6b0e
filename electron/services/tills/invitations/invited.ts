import { Refusal } from '#shared/contract/refusals'
import type { InvitedRecord, InvitedTill } from '../../../cluster/etcd/gateway/invited-record'
import type { PersistedValue } from '../../../terminal/kept'
import { withAllPorts } from './ports'
import { tillWith, withChanged } from './tills'

export type Invited = ReturnType<typeof keepInvited>

/** The tills on other computers that are allowed to use this computer's nodes. Changes are saved before they take effect. */
export function keepInvited(store: PersistedValue<InvitedRecord>, onChange: () => void) {
  let record: InvitedRecord | undefined
  const write = async (next: InvitedRecord) => {
    await store.write(next)
    record = next
    onChange()
  }
  /** @throws Refusal `NOT_FOUND` */
  const known = (id: string) => {
    const till = record?.tills.find(each => each.id === id)
    if (!record || !till) throw new Refusal('NOT_FOUND', { what: 'invited till', id })
    return { record, till }
  }
  return {
    /** Undefined if no till has ever been invited. */
    record: () => record,
    async read() {
      record = await store.read()
      if (!record) return
      const ports = await withAllPorts(record.ports)
      if (ports !== record.ports) await write({ ...record, ports })
    },
    write,
    /** The till whose certificate has this fingerprint. */
    tillWith: (fingerprint: string): InvitedTill | undefined => tillWith(record, fingerprint),
    /** @throws Refusal `NOT_FOUND` */
    async change(id: string, changes: Partial<InvitedTill>): Promise<InvitedTill> {
      const { record, till } = known(id)
      await write(withChanged(record, id, changes))
      return till
    },
    /** @throws Refusal `NOT_FOUND` */
    async remove(id: string): Promise<InvitedTill> {
      const { record, till } = known(id)
      await write({ ...record, tills: record.tills.filter(each => each !== till) })
      return till
    },
  }
}
