import type { Compare, Op } from '../../../cluster/etcd/model'
import { prefixEnd } from '../../../data/keyspace'

/** Writes that must commit together, such as an order and its claims, and their preconditions. */
export interface Unit {
  guards: Compare[]
  ops: Op[]
}

/** The most that `packed` can nest in one transaction. The size is well below etcd's 1.5 MiB limit. */
const atMost = { guards: 96, ops: 2_900, characters: 400_000 }

/** Asserts that no key exists under `prefix`, optionally starting at the key `from`. */
export const noneUnder = (prefix: string, from = prefix): Compare => ({
  key: from,
  rangeEnd: prefixEnd(prefix),
  target: 'create',
  is: '=',
  revision: 0,
})

/**
 * Groups whole units into transaction-sized batches. If several guards end at the same key, the first is kept. If several
 * writes have the same key, the last is kept.
 */
export function* batchesOf(units: Iterable<Unit>): Generator<Unit> {
  const guards = new Map<string, Compare>()
  const ops = new Map<unknown, Op>()
  let characters = 0
  const batch = () => ({ guards: [...guards.values()], ops: [...ops.values()] })
  for (const unit of units) {
    const size = unit.ops.reduce(
      (sum, op) => sum + (op.op === 'put' ? op.key.length + op.value.length : 100),
      0,
    )
    const isFull =
      guards.size + unit.guards.length > atMost.guards ||
      ops.size + unit.ops.length > atMost.ops ||
      characters + size > atMost.characters
    if (isFull && ops.size > 0) {
      yield batch()
      guards.clear()
      ops.clear()
      characters = 0
    }
    for (const guard of unit.guards) {
      const end = 'rangeEnd' in guard ? guard.rangeEnd : guard.key
      if (!guards.has(end)) guards.set(end, guard)
    }
    for (const op of unit.ops) ops.set('key' in op ? op.key : op, op)
    characters += size
  }
  if (ops.size > 0) yield batch()
}
