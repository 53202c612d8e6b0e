import type { Section } from '#shared/halls/venue'
import type { MoveDrawing, MoveParty } from '#shared/moves/contract'
import type { NamedPlace } from '#shared/orders/order'
import { gridIndexOf } from '../../seat-map/grid-index'
import type { Palette } from '../../seat-map/palette'
import { isPlain, type SeatDrawing } from '../../seat-map/scene'
import { cross, square, words } from '../../seat-map/shapes'
import { planOf, seatAt } from '../../seat-plan/plan'

/** Seat styles, in drawing order. `old`, `offered` and `chosen` apply to the current party. */
const looks = ['vanishes', 'left', 'free', 'taken', 'given', 'old', 'offered', 'chosen'] as const
type MoveSeatStyle = (typeof looks)[number]

/** An area's removed seats are drawn as a separate area. Real ids never contain this character. */
const vanishing = (areaId: string) => `${areaId}*`

/** Merges the old and new plans. */
export function bothPlans({ sections, vanishing: gone, stages, fixtures, standing }: MoveDrawing) {
  const parsed = (json: string) => JSON.parse(json) as Section
  const areas = [
    ...sections.map(({ areaId, sectionJson }) => ({ areaId, section: parsed(sectionJson) })),
    ...gone.map(one => ({
      areaId: vanishing(one.areaId),
      section: { ...parsed(one.sectionJson), name: '' },
    })),
  ]
  const plan = planOf(areas, stages, { fixtures, standing })
  const base = new Uint8Array(plan.count).fill(looks.indexOf('vanishes'))
  for (const [n, { taken }] of sections.entries()) {
    const indexOfSlot = plan.areas[n]?.indexOfSlot ?? []
    for (const index of indexOfSlot) if (index >= 0) base[index] = looks.indexOf('free')
    for (const slot of taken) base[indexOfSlot[slot] ?? -1] = looks.indexOf('taken')
  }
  const indexOf = ({ areaId, slot }: NamedPlace) =>
    seatAt(plan, { areaId, slot }) ?? seatAt(plan, { areaId: vanishing(areaId), slot }) ?? -1
  return { plan, grid: gridIndexOf(plan), base, indexOf }
}
export type BothPlans = ReturnType<typeof bothPlans>

function inkOf({ surface, block, sold, danger, accent }: Palette, look: MoveSeatStyle) {
  return {
    vanishes: { line: block.line, dash: [2, 2], farOut: surface },
    left: { line: danger, farOut: danger },
    free: { fill: surface, line: block.line, farOut: block.fill },
    taken: { fill: sold },
    given: { fill: surface, line: accent, width: 2, farOut: accent },
    old: { fill: danger },
    offered: { fill: surface, line: accent, dash: [3, 2], width: 1.5, farOut: accent },
    chosen: { fill: accent },
  }[look]
}

/** Draws the seats being vacated and their replacements. The current party's proposals are labelled with their shortcut keys. */
export function moveDrawing(
  both: BothPlans,
  parties: readonly MoveParty[],
  current?: MoveParty,
): SeatDrawing {
  const lookAt = both.base.slice()
  const keyAt = new Map<number, string>()
  const show = (seats: readonly NamedPlace[] = [], look: MoveSeatStyle) => {
    for (const seat of seats) lookAt[both.indexOf(seat)] = looks.indexOf(look)
  }
  for (const { seats } of parties) show(seats, 'left')
  for (const { proposals, chosen } of parties) show(proposals[chosen]?.seats, 'given')
  show(current?.seats, 'old')
  const offers = [...(current?.proposals.entries() ?? [])]
  // A seat that the party keeps appears in several proposals, so draw it as part of the selected proposal.
  for (const [n, { seats }] of offers.sort(
    ([a], [b]) => Number(a === current?.chosen) - Number(b === current?.chosen),
  )) {
    show(seats, n === current?.chosen ? 'chosen' : 'offered')
    for (const seat of seats) keyAt.set(both.indexOf(seat), String(n + 1))
  }
  return {
    groupCount: looks.length,
    grouping: () => index => lookAt[index] ?? 0,
    draw(ctx, scene, group, seats) {
      const { palette } = scene
      const look = looks[group] ?? 'free'
      square(ctx, scene, seats, 0.42, inkOf(palette, look))
      if (isPlain(scene)) return
      if (look === 'left' || look === 'old')
        cross(ctx, scene, seats, 0.18, look === 'old' ? palette.surface : palette.danger)
      if (look === 'offered' || look === 'chosen')
        words(
          ctx,
          scene,
          seats,
          index => keyAt.get(index) ?? '',
          look === 'chosen' ? palette.surface : palette.accent,
        )
    },
  }
}
