import { createHash } from 'node:crypto'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { PlanVersion } from '#shared/halls/halls'
import { type HallPlan, seatCountOf } from '#shared/halls/plan'
import { problemsOf, stopsPublishing } from '#shared/halls/problems'
import { sectionFrom, slotsAfter } from '#shared/halls/sections'
import { areaIdOf, type Section } from '#shared/halls/venue'
import { limits } from '../../cluster/etcd/connection/limits'
import type { Op } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace, planKey, prefixEnd } from '../../data/keyspace'
import { type ReplicaState, venueOf } from '../../data/replica'
import { editRecord, found } from '../../terminal/edit-record'
import { asEditor, readPlan } from './edited-layout'
import type { HallsOptions } from './hall-edits'

/** The size of one transaction. etcd's limits are 1.5 MiB and 128 operations. */
const batch = { bytes: 1_400_000, sections: 100 }

/**
 * Publishing first writes the new sections, in as many transactions as needed. No performance refers to them yet, so an
 * interruption at that point is harmless. A final transaction then turns the draft into the published version.
 */
export function createPublishing(options: HallsOptions): Service<'halls', 'publish' | 'retire'> {
  const { connection, replica, auditLog } = options
  return {
    publish: (by, input) =>
      asEditor(options, input, async ({ hall, versions, unchanged }) => {
        const draft = versions.find(({ textId }) => textId === input.textId)
        if (!draft) throw new Refusal('EDITED_MEANWHILE', { what: hall.name })
        const { layoutId, version, places } = draft
        if (draft.state !== 'draft') return { version }
        const plan = await readPlan(connection, draft)
        const problems = problemsOf(plan, hall.licensedCapacity).filter(({ kind }) => stopsPublishing[kind])
        if (problems.length > 0)
          throw new Refusal('PLAN_UNFIT', { problems: problems.map(({ kind }) => kind) })
        const sections = await storeSections(options, plan)
        if (!sections) return undefined
        const { standing, zones, fixtures } = plan
        const written: PlanVersion[] = [
          { ...draft, state: 'published', sections, standing, zones, fixtures },
          ...versions.filter(one => one.state === 'published').map(retired),
        ]
        const detail = { layoutId, version, places }
        const { succeeded, revision } = await auditLog.administer({
          compare: unchanged,
          success: written.map(one => put(planKey(one), keyspace.plan.encode(one))),
          entry: { actor: by.username, subject: planKey(draft), action: 'plan-published', detail },
        })
        if (!succeeded) return undefined
        await replica.reached(revision)
        return { version }
      }),

    async retire(by, id) {
      const { layoutId, version } = id
      await editRecord(options, { kind: keyspace.plan, key: planKey(id), by, what: layoutId }, stored => {
        const value = found(stored, 'plan', layoutId)
        if (value.state !== 'published') return { value }
        return { value: retired(value), action: 'plan-retired', detail: { layoutId, version } }
      })
    },
  }
}

const retired = (version: PlanVersion): PlanVersion => ({ ...version, state: 'retired' })

/**
 * Each transaction checks that no one else has written a section since the slots were allocated, so two seats never share
 * a slot.
 * @returns undefined if someone has
 */
async function storeSections(
  { connection, replica }: HallsOptions,
  plan: HallPlan,
): Promise<PlanVersion['sections'] | undefined> {
  const { state } = replica
  let seen = state.revision
  const sections = sectionsOf(state, plan)
  const fresh = sections.filter(one => !state.sections.has(keyspace.section.key(one.venueId, one.sectionId)))
  const key = keyspace.section.prefix()
  for (const success of inBatches(fresh)) {
    const { succeeded, revision } = await connection.txn(
      {
        compare: [{ key, rangeEnd: prefixEnd(key), target: 'mod', is: '<', revision: seen + 1 }],
        success,
      },
      { deadlineMs: limits.deadlineMs.bulk },
    )
    seen = revision
    if (succeeded) continue
    await replica.reached(revision)
    return undefined
  }
  return sections.map(one => {
    const { sectionId, name } = one
    return { areaId: areaIdOf(one), sectionId, name, seats: seatCountOf(one) }
  })
}

/** A section's id is derived from its content, so versions and layouts share identical sections. */
function sectionsOf(state: ReplicaState, plan: HallPlan): Section[] {
  const { venueId } = found(venueOf(state), 'venue', 'house')
  const stored = [...state.sections.values()].map(({ value }) => value)
  return plan.sections
    .filter(one => seatCountOf(one) > 0)
    .map(one => {
      const earlier = stored.filter(other => other.venueId === venueId && areaIdOf(other) === one.areaId)
      const section = sectionFrom(plan, one, venueId, slotsAfter(earlier))
      const hash = createHash('sha256').update(JSON.stringify(section)).digest('hex').slice(0, 16)
      return { ...section, sectionId: `${one.areaId.slice(0, 100)}.${hash}` }
    })
}

function inBatches(sections: readonly Section[]): Op[][] {
  const batches: { bytes: number; ops: Op[] }[] = []
  for (const section of sections) {
    const text = keyspace.section.encode(section)
    const bytes = Buffer.byteLength(text)
    if (bytes > batch.bytes) throw new Refusal('PLAN_UNFIT', { problems: ['section-too-large'] })
    const op = put(keyspace.section.key(section.venueId, section.sectionId), text)
    const last = batches.at(-1)
    if (last && last.bytes + bytes <= batch.bytes && last.ops.length < batch.sections) {
      last.bytes += bytes
      last.ops.push(op)
    } else batches.push({ bytes, ops: [op] })
  }
  return batches.map(({ ops }) => ops)
}
