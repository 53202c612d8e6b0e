import { coded } from '#shared/languages/coded'
import { keyspace, type StoredShown } from '../../../data/keyspace'
import type { Facts } from '../reading/facts'
import type { AuditRule } from '../rule'

const kinds = ['held', 'reserved', 'sold', 'blocked'] as const
const nothing = [0, 0, 0, 0] as const

/** This rule is checked only if the terminals were queried. */
export const terminalCounts: AuditRule<Facts> = {
  name: 'terminal-counts',
  *findings({ taken, shown, eventStarts }) {
    for (const { terminalId, taken: areas, unloadedUntil = '' } of shown) {
      const own = byArea(areas)
      for (const key of new Set([...own.keys(), ...taken.keys()])) {
        const [shows, has] = [own.get(key) ?? nothing, taken.get(key) ?? nothing]
        const [eventId = ''] = keyspace.area.parts(key) ?? []
        const isUnloaded =
          !areas[eventId] && (eventStarts.get(eventId) ?? Number.NaN) <= Date.parse(unloadedUntil)
        // A till does not have to load an event that ended long ago, unless the event has held or reserved places.
        if (isUnloaded && has[0] + has[1] === 0) continue
        const differing = kinds.flatMap((kind, at) =>
          shows[at] === has[at]
            ? []
            : coded.finding.countDiffers(shows[at] ?? 0, coded.term[kind](), has[at] ?? 0),
        )
        if (differing.length > 0)
          yield {
            keys: [key, keyspace.terminal.key(terminalId)],
            detail: coded.finding.countsDiffer(terminalId, ...differing),
          }
      }
    }
  },
}

function byArea(taken: StoredShown['taken']) {
  return new Map(
    Object.entries(taken).flatMap(([eventId, areas]) =>
      Object.entries(areas).map(([areaId, counts]) => [keyspace.area.key(eventId, areaId), counts] as const),
    ),
  )
}
