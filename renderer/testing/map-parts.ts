import type { Inventory } from '#shared/events/contract'
import { gridIndexOf } from '../seat-map/grid-index'
import { createBoard } from '../seat-map/occupancy/board'
import { planOfInventory } from '../seat-plan/plan'
import { withInventoryChange } from '../stores/inventory-change'

/** Timings, in milliseconds, of map operations that are too short to trace. Each runs in isolation in the page. */
export interface MapParts {
  hitMs: number
  updateMs: number
}

export function measureParts(inventory: Inventory): MapParts {
  const plan = planOfInventory(inventory)
  const grid = gridIndexOf(plan)
  const board = createBoard(plan)
  const zonesOnSale = new Set(plan.zones)
  const view = { ours: [], asked: [], unknown: [], zonesOnSale }
  board.update({ ...view, areas: inventory.areas })
  const { left, right, top, bottom } = plan.bounds
  let found = 0
  const hit = (n: number) => {
    const x = left + ((n * 0.618_034) % 1) * (right - left)
    const y = top + ((n * 0.414_214) % 1) * (bottom - top)
    if (grid.nearest(x, y, plan.pitch * 0.62) !== undefined) found++
  }
  let now = inventory
  const update = (n: number) => {
    const area = inventory.areas[(n * 7) % inventory.areas.length]
    if (!area) return
    const slot = (n * 13) % area.area.capacity
    now = withInventoryChange(now, { slots: { [area.area.areaId]: [[slot, n % 2 ? 's' : '.']] } })
    board.update({ ...view, areas: now.areas })
    found += board.takeChanged().length
  }
  // Each call takes under a microsecond. Use the fastest round, since that one ran without interruption.
  const each = (times: number, work: (n: number) => void) => {
    const rounds = Array.from({ length: 7 }, () => {
      const from = performance.now()
      for (let n = 0; n < times; n++) work(n)
      return (performance.now() - from) / times
    })
    return Math.min(...rounds)
  }
  const measured = { hitMs: each(20_000, hit), updateMs: each(4_000, update) }
  if (found === 0) throw new Error('nothing was hit')
  return measured
}

Object.assign(window, { measureParts })
