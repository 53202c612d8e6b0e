import type { Service } from '#shared/contract/service'
import type { PlanVersion } from '#shared/halls/halls'
import { placesOf } from '#shared/halls/plan'
import { limits } from '../../cluster/etcd/connection/limits'
import type { Connection, Op } from '../../cluster/etcd/model'
import { put, remove, removePrefix } from '../../cluster/etcd/txn'
import { keyspace, planKey, prefixEnd } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { found } from '../../terminal/edit-record'
import { asEditor, pieceKey, readPieces, readPlan } from './edited-layout'
import type { HallsOptions } from './hall-edits'

/** Reads plans, and saves drafts. The editor saves every few seconds, so a save leaves no audit record. */
export function createDrafts(
  options: HallsOptions,
): Service<'halls', 'read' | 'readNewest' | 'storePiece' | 'save' | 'discard'> {
  const { connection, auditLog, clock } = options
  return {
    async read(id) {
      const kv = found(await connection.get(planKey(id)), 'plan', id.layoutId)
      return { pieces: await readPieces(connection, keyspace.plan.read(kv)) }
    },

    async readNewest({ hallId, layoutId }) {
      const prefix = keyspace.plan.prefix(hallId, layoutId)
      const { kvs } = await connection.range(prefix, prefixEnd(prefix))
      const [newest] = kvs.map(keyspace.plan.read).sort((a, b) => b.version - a.version)
      return newest ? { textId: newest.textId, pieces: await readPieces(connection, newest) } : { pieces: [] }
    },

    async storePiece(_, input) {
      const success = [put(pieceKey(input, input.n), keyspace.planText.encode({ text: input.text }))]
      await asEditor(options, input, async ({ unchanged }) => {
        const { succeeded } = await connection.txn(
          { compare: unchanged, success },
          { deadlineMs: limits.deadlineMs.bulk },
        )
        return succeeded || undefined
      })
    },

    save: (by, input) =>
      asEditor(options, input, async ({ all, versions, draft, unchanged }) => {
        const { hallId, layoutId, textId, pieces } = input
        const before = versions.find(one => one.textId === textId)
        if (before) return { version: before.version }
        const places = placesOf(await readPlan(connection, input))
        const version = draft?.version ?? Math.max(0, ...versions.map(one => one.version)) + 1
        const saved: PlanVersion = {
          hallId,
          layoutId,
          version,
          state: 'draft',
          savedAt: instantOf(clock),
          savedBy: by.username,
          textId,
          pieces,
          places,
          sections: [],
          standing: [],
          zones: [],
          fixtures: [],
        }
        const kept = [saved, ...all.filter(one => one !== draft)]
        const success = [
          put(planKey(saved), keyspace.plan.encode(saved)),
          ...(await unused(connection, hallId, kept)),
        ]
        const { succeeded } = await connection.txn(
          { compare: unchanged, success },
          { deadlineMs: limits.deadlineMs.bulk },
        )
        return succeeded ? { version } : undefined
      }),

    async discard(by, input) {
      await asEditor(options, input, async ({ draft, unchanged }) => {
        if (!draft) return true
        const { hallId, layoutId, version, textId } = draft
        const key = planKey(draft)
        const { succeeded } = await auditLog.administer({
          compare: unchanged,
          success: [remove(key), removePrefix(keyspace.planText.prefix(hallId, textId))],
          entry: {
            actor: by.username,
            subject: key,
            action: 'draft-discarded',
            detail: { layoutId, version },
          },
        })
        return succeeded || undefined
      })
    },
  }
}

/** Removes the pieces that no version refers to: those of the previous draft, and those of interrupted saves. */
async function unused(connection: Connection, hallId: string, kept: readonly PlanVersion[]): Promise<Op[]> {
  const prefix = keyspace.planText.prefix(hallId)
  const { kvs } = await connection.range(prefix, prefixEnd(prefix), { keysOnly: true })
  const textIds = new Set(kvs.flatMap(kv => keyspace.planText.parts(kv.key)?.[1] ?? []))
  for (const { textId } of kept) textIds.delete(textId)
  return [...textIds].slice(0, 100).map(textId => removePrefix(keyspace.planText.prefix(hallId, textId)))
}
