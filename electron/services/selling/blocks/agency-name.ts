import { joined } from '#shared/base/folded'
import type { BlockWhy } from '#shared/selling/block'
import { keyspace } from '../../../data/keyspace'
import { keptOf, type ReplicaState } from '../../../data/replica'

/** The existing spelling of a quota's holder, so that differences in case or spacing do not create a second agency. */
export function holderSpelled(state: ReplicaState, { kind, holder }: Pick<BlockWhy, 'kind' | 'holder'>) {
  if (kind !== 'quota' || !holder) return holder
  const held = [...state.inventories.values()].flatMap(({ areas, unloaded }) =>
    [...(unloaded ? [] : areas.values())].flatMap(({ claims }) =>
      [...claims.blocks.values()].filter(why => why.kind === kind),
    ),
  )
  const listed = [...keptOf(state, keyspace.agencyList).values()].map(list => list.agency)
  const names = new Set([...listed, ...held.flatMap(why => why.holder ?? [])])
  return names.has(holder) ? holder : ([...names].find(name => joined(name) === joined(holder)) ?? holder)
}
