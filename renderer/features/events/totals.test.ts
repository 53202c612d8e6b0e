import { expect, it } from 'vitest'
import { planOfInventory } from '../../seat-plan/plan'
import { hallArea, hallSection } from '../../testing/hall'
import { unpricedIn } from './totals'

it('counts the available seats that no ticket covers', () => {
  const areas = ['A', 'B'].map((zone, y) =>
    hallArea(hallSection({ sectionId: zone, rows: [4], at: [0, y], zone }), '..b.'),
  )
  const plan = planOfInventory({ areas, stages: [] })
  const selling = (...zones: string[]) => unpricedIn({ areas, plan }, [{ sells: { by: 'zones', zones } }])
  expect([selling('A'), selling('A', 'B')]).toEqual([3, 0])
})
