import { describe, expect, it } from 'vitest'
import { gridPlan } from '../../../testing/grid-plan'
import { askedIn, problemsIn, rowsIn, tried, zonesIn } from '../../../testing/plan-files'
import { type HallPlan, seatsIn } from '../../plan'
import { pretixJsonOf } from './write-pretix'

const at = (x: number, y = 0) => ({ position: { x, y } })
const seats = (row: string, categories: string[], { x = 0, y = 0 } = {}) =>
  categories.map((category, n) => ({
    seat_guid: `Süd ${row}/${n}`,
    seat_number: `${n + 1}`,
    category,
    ...at(x + 30 * n, y),
  }))
const fileOf = (zones: object[], names = ['I']) =>
  JSON.stringify({
    name: 'Arena',
    size: { width: 300, height: 300 },
    categories: names.map(name => ({ name })),
    zones,
  })
const zone = (name: string, x: number, categories = ['I', 'I', 'I', 'I']) => ({
  name,
  ...at(x),
  rows: [1, 2].map(n => ({ row_number: `${n}`, ...at(0, 45 * n), seats: seats(name + n, categories) })),
})
const spots = ({ plan }: { plan: HallPlan }) => [...seatsIn(plan)].map(({ seat }) => [seat.x, seat.y])

describe('a pretix plan', () => {
  it('has the same shape with nested and with absolute positions', () => {
    const rows = [1, 2].map(n => ({
      row_number: `${n}`,
      ...at(100, 45 * n),
      seats: seats(`A${n}`, ['I', 'I', 'I', 'I'], { x: 100, y: 45 * n }),
    }))
    const absolute = tried(fileOf([{ name: 'A', ...at(100), rows }]))
    expect(askedIn(absolute)).toEqual(['positions=absolute×1'])
    expect(spots(absolute)).toEqual(spots(tried(fileOf([zone('A', 100)]))))
    expect(rowsIn(absolute)).toEqual(['A 1: 1 2 3 4', 'A 2: 1 2 3 4'])
  })

  it('is read in the older format, with plain areas', () => {
    const areas = [{ ...at(0, -90), width: 60, height: 30, text: 'Bühne' }]
    const rows = [{ row_number: '1', number_of_seats: 3, seats_spacing: 30, seats: [] }]
    const trial = tried(fileOf([{ name: 'A', displayed: true, ...at(0), rows, areas }]))
    expect(rowsIn(trial)).toEqual(['A 1: 1 2 3'])
    expect(trial.plan.fixtures).toMatchObject([
      {
        kind: 'stage',
        points: [
          [-1, -3],
          [1, -3],
          [1, -2],
          [-1, -2],
        ],
      },
    ])
  })

  it('is read in the oldest format, with prices and taken seats but no ids', () => {
    const old = [1, 2].map(n => ({ seat_number: n, ...at(20 * n), price: 10 * n, taken: n === 2 }))
    const trial = tried(JSON.stringify({ zones: [{ rows: [{ row_number: 1, seats: old }] }] }), {
      taken: 'held',
    })
    expect(zonesIn(trial)).toEqual(['10', '20'])
    expect([...seatsIn(trial.plan)].map(({ seat }) => seat.heldFor)).toEqual([undefined, 'house'])
  })

  it('has its blocks moved apart if they are drawn on top of each other', () => {
    const file = fileOf([zone('A', 0), zone('B', 60), zone('C', 120)])
    expect(askedIn(tried(file))).toEqual(['sections-overlap=apart×3'])
    expect(problemsIn(tried(file))).toEqual([])
    expect(problemsIn(tried(file, { 'sections-overlap': 'keep' }))).toEqual(['same-spot'])
  })

  it('asks about an unnamed category', () => {
    const file = fileOf([zone('A', 0, ['I', 'VIP'])])
    expect(askedIn(tried(file))).toEqual(['unknown-zone=add×2'])
    expect(zonesIn(tried(file))).toEqual(['I', 'VIP', 'I', 'VIP'])
    expect(problemsIn(tried(file, { 'unknown-zone': 'none' }))).toEqual(['no-zone'])
  })

  it('gives each wheelchair space its own companion seat, based on the category names', () => {
    const names = ['Rollstuhl', 'Begleitung Rollstuhl']
    const { plan } = tried(fileOf([zone('A', 0, [...names, ...names])], names))
    const row = plan.sections[0]?.rows[0]?.seats ?? []
    expect(row.map(seat => row.findIndex(({ seatId }) => seatId === seat.companionOf))).toEqual([
      -1, 0, -1, 2,
    ])
  })

  it('is not published with duplicate seat labels until they are resolved', () => {
    const file = fileOf([zone('A', 0)]).replace('"seat_number":"2"', '"seat_number":"1"')
    expect(problemsIn(tried(file))).toEqual(['doubled-label'])
    expect(rowsIn(tried(file, { 'same-label': 'letter' }))[0]).toBe('A 1: 1 1a 3 4')
  })

  it('is exported with its original guids, whatever characters they contain', () => {
    const guids = (json: string) => json.match(/(?<="seat_guid": ?")[^"]+/g)
    const file = fileOf([zone('Балкон', 0)])
    expect(guids(pretixJsonOf(tried(file).plan, 'Arena'))).toEqual(guids(file))
  })
})

describe('a plan exported for pretix', () => {
  const kinds = {
    's1-1-1': { kind: 'wheelchair' },
    's1-1-2': { kind: 'companion', companionOf: 's1-1-1' },
    's2-1-1': { kind: 'restricted-view', zone: 'b' },
  } as const
  const grid = gridPlan({
    sections: 2,
    rows: 2,
    seats: 3,
    change: seat => ({ x: seat.x * 2 - 7.125, ...kinds[seat.seatId as keyof typeof kinds] }),
  })
  const plan: HallPlan = {
    zones: grid.zones.map(one => ({ ...one, colour: '#1f4fd6' })),
    sections: grid.sections.map(one => ({
      ...one,
      rows: one.rows.map((row, n) => (n ? { ...row, isTable: true } : row)),
    })),
    standing: [
      {
        areaId: 'pit',
        name: 'Pit',
        capacity: 80,
        points: [
          [0, 9],
          [4, 9],
          [4, 12.5],
        ],
      },
    ],
    fixtures: [...grid.fixtures, { fixtureId: 'door', kind: 'door', label: '2', points: [[-9, 3]] }],
  }

  it('round-trips its seats, kinds, positions, tables, zones, standing areas and fixtures', () => {
    const fixtures = plan.fixtures.map(one => ({ ...one, fixtureId: expect.any(String) }))
    const back = tried(pretixJsonOf(plan, 'Main'), {}, { ...plan, sections: [] })
    expect(back.plan).toEqual({ ...plan, fixtures })
    expect(back.questions).toEqual([])
  })

  it('has only fields that pretix supports', () => {
    const fields = new Set<string>()
    JSON.parse(pretixJsonOf(plan, 'Main'), (field, value) => fields.add(field) && value)
    const known = `name size width height categories color zones zone_id position x y rows row_number row_label
      row_number_position seats seat_guid seat_number category areas shape border_color polygon points text`
    expect([...fields].filter(field => !/^\d*$/.test(field)).sort()).toEqual(known.split(/\s+/).sort())
  })

  it('omits a wheelchair space that pretix would sell together with the seats it replaces', () => {
    const replacing = gridPlan({
      rows: 1,
      seats: 3,
      change: ({ label }) => (label === '3' ? { kind: 'wheelchair', insteadOf: ['s1-1-2'] } : {}),
    })
    expect(rowsIn(tried(pretixJsonOf(replacing, 'Main')))).toEqual(['Section 1 1: 1 2'])
  })
})
