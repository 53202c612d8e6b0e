import { Refusal } from '#shared/contract/refusals'
import type { Hall, PlanVersion } from '#shared/halls/halls'
import { unpackPlan } from '#shared/halls/packed'
import { type HallPlan, hallPlan } from '#shared/halls/plan'
import { coded } from '#shared/languages/coded'
import type { Compare, Connection } from '../../cluster/etcd/model'
import { unchanged } from '../../cluster/etcd/txn'
import { keyspace, planKey, prefixEnd } from '../../data/keyspace'
import { editTries, found } from '../../terminal/edit-record'
import type { HallsOptions } from './hall-edits'
import { editorOf } from './listing'

/** A layout as just read from the cluster for its editor. */
export interface EditedLayout {
  hall: Hall
  /** The versions of all the hall's layouts. */
  all: PlanVersion[]
  versions: PlanVersion[]
  draft: PlanVersion | undefined
  /** Comparisons that pass while the same window is editing the hall and no version has changed. */
  unchanged: Compare[]
}

/**
 * Runs `step` for the window that is editing the hall. If `step` returns undefined because its transaction failed, the
 * layout is read again.
 * @throws Refusal `HALL_TAKEN`, `NOT_FOUND`, `EDITED_MEANWHILE`
 */
export async function asEditor<Result>(
  { connection, replica }: HallsOptions,
  { hallId, layoutId, editorId }: { hallId: string; layoutId: string; editorId: string },
  step: (layout: EditedLayout) => Promise<Result | undefined>,
): Promise<Result> {
  for (let tries = 0; tries < editTries; tries++) {
    const kv = found(await connection.get(keyspace.hall.key(hallId)), 'hall', hallId)
    const hall = keyspace.hall.edit(kv)
    if (hall.editor?.editorId !== editorId)
      throw new Refusal('HALL_TAKEN', { name: editorOf(replica.state, hall)?.name })
    if (!hall.layouts.some(layout => layout.layoutId === layoutId))
      throw new Refusal('NOT_FOUND', { what: 'layout', id: layoutId })
    const key = keyspace.plan.prefix(hallId)
    const { kvs, revision } = await connection.range(key, prefixEnd(key))
    const all = kvs.map(keyspace.plan.edit)
    const versions = all.filter(version => version.layoutId === layoutId)
    const draft = versions.find(({ state }) => state === 'draft')
    const compares: Compare[] = [
      unchanged(kv.key, kv.modRevision),
      { key, rangeEnd: prefixEnd(key), target: 'mod', is: '<', revision: revision + 1 },
      // A range comparison cannot detect that a draft was discarded.
      ...kvs
        .filter(one => draft && one.key === planKey(draft))
        .map(one => unchanged(one.key, one.modRevision)),
    ]
    const result = await step({ hall, all, versions, draft, unchanged: compares })
    if (result !== undefined) return result
  }
  throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.hall() })
}

type PlanTextRef = Pick<PlanVersion, 'hallId' | 'textId' | 'pieces'>

export const pieceKey = ({ hallId, textId }: Omit<PlanTextRef, 'pieces'>, n: number) =>
  keyspace.planText.key(hallId, textId, String(n))

/** @throws Refusal `EDITED_MEANWHILE` if a newer draft has replaced the pieces */
export function readPieces(connection: Connection, text: PlanTextRef): Promise<string[]> {
  const pieces = Array.from({ length: text.pieces }, async (_, n) => {
    const kv = await connection.get(pieceKey(text, n))
    if (!kv) throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.hall() })
    return keyspace.planText.read(kv).text
  })
  return Promise.all(pieces)
}

/** Reads a stored plan and checks its shape. @throws Refusal `BAD_REQUEST`, `EDITED_MEANWHILE` */
export async function readPlan(connection: Connection, text: PlanTextRef): Promise<HallPlan> {
  const pieces = await readPieces(connection, text)
  let json: unknown
  try {
    json = unpackPlan(pieces)
  } catch {
    // The schema validation below rejects unparsable text.
  }
  const { data, error } = hallPlan.safeParse(json)
  if (data) return data
  const issues = error.issues.slice(0, 5).map(({ path, message }) => ({ path: path.join('.'), message }))
  throw new Refusal('BAD_REQUEST', { issues })
}
