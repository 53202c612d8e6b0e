import { expect, it } from 'vitest'
import type { Section } from '#shared/halls/venue'
import { planOf } from './plan'
import { sectionOf } from './section'

it('unpacks a plan’s sections exactly as they were provided', () => {
  const about = { venueId: 'v', version: 3, stageId: 'stage' }
  const stalls: Section = {
    ...about,
    sectionId: 'stalls',
    name: 'Stalls',
    rows: [
      {
        label: 'A',
        seats: [
          { slot: 4, label: '1', x: -12.34, y: 0.07, zone: 'a', kind: 'wheelchair' },
          { slot: 7, label: '2', x: -11.31, y: 0.02, zone: 'b', kind: 'companion', companionOf: 4 },
        ],
      },
      {
        label: 'B',
        seats: [{ slot: 0, label: 'B1', x: 9_999.99, y: -1.5, zone: 'a', kind: 'restricted-view' }],
      },
    ],
  }
  const circle: Section = { ...about, sectionId: 'circle', name: 'Circle', rows: [] }
  const plan = planOf(
    [stalls, circle].map(section => ({ areaId: section.sectionId, section })),
    [],
  )
  expect(plan.areas.map(area => sectionOf(plan, area))).toEqual([stalls, circle])
})
