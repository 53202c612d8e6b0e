import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { planOf } from '../../seat-plan/plan'
import { hallArea, hallSection } from '../../testing/hall'
import { createBoard, standingOf } from './board'
import { look, type OccupancyView } from './looks'

const stalls = hallSection({ sectionId: 'stalls', rows: [5], at: [0, 0], zone: 'A' })
const balcony = hallSection({ sectionId: 'balcony', rows: [3], at: [0, 5], zone: 'B' })
const plan = planOf(
  [
    { areaId: 'stalls', section: stalls },
    { areaId: 'balcony', section: balcony },
  ],
  [],
)

const view = (more: Partial<OccupancyView> = {}): OccupancyView => ({
  areas: [hallArea(stalls, '.hsrb'), hallArea(balcony, '...')],
  ours: [],
  asked: [],
  unknown: [],
  zonesOnSale: new Set(['A', 'B']),
  ...more,
})

function boardOf(...views: readonly OccupancyView[]) {
  const board = createBoard(plan)
  for (const own of views) board.update(own)
  return board
}

describe('seat appearance', () => {
  it('reflects the state of each place', () => {
    const { free, other, gone, reserved, blocked } = look
    expect([...boardOf(view()).looks]).toEqual([free, other, gone, reserved, blocked, free, free, free])
  })

  it('overlays ours, asked and unknown on the inventory’s state', () => {
    const { looks } = boardOf(
      view({
        ours: [{ areaId: 'stalls', slot: 1 }],
        asked: [{ areaId: 'stalls', slot: 0 }],
        unknown: [{ areaId: 'balcony', slot: 2 }],
      }),
    )
    expect([looks[1], looks[0], looks[7]]).toEqual([look.ours, look.asked, look.unknown])
  })

  it('makes a zone unselectable if it has no ticket on sale', () => {
    const { looks } = boardOf(view({ zonesOnSale: new Set(['A']) }))
    expect(looks[0]).toBe(look.free)
    expect([...looks.slice(5)]).toEqual([look.notOnSale, look.notOnSale, look.notOnSale])
  })

  it('shows places without data as gone', () => {
    expect([...boardOf(view({ areas: [] })).looks]).toEqual(Array(8).fill(look.gone))
  })
})

describe('change tracking', () => {
  it('lists each seat to redraw once', () => {
    const board = boardOf(view())
    board.takeChanged()
    board.update(view({ areas: [hallArea(stalls, 'hhsrb'), hallArea(balcony, '..s')] }))
    expect(board.takeChanged()).toEqual([0, 7])
    board.update(view({ areas: [hallArea(stalls, 'hhsrb'), hallArea(balcony, '..s')] }))
    expect(board.takeChanged()).toEqual([])
  })

  it('restores a seat’s inventory state when its overlay is removed', () => {
    const board = boardOf(view({ ours: [{ areaId: 'stalls', slot: 0 }] }), view())
    expect(board.looks[0]).toBe(look.free)
  })
})

describe('a board’s listener', () => {
  it('is called on every change until it unsubscribes', () => {
    const board = boardOf(view())
    let told = 0
    const stop = board.onChange(() => told++)
    board.update(view({ ours: [{ areaId: 'stalls', slot: 0 }] }))
    board.pick(new Set([5]))
    stop()
    board.update(view())
    expect(told).toBe(2)
  })

  it('can detect changed seats, even if only the holding till differs', () => {
    const heldBy = (till: string) =>
      view({ areas: [{ ...hallArea(stalls, '.hsrb'), holders: { 1: till } }, hallArea(balcony, '...')] })
    const board = boardOf(heldBy('T02'))
    const [row, others, alone] = [standingOf(board, 0, 5), standingOf(board, 5, 3), standingOf(board, 0)]
    board.update(heldBy('T03'))
    expect(standingOf(board, 0, 5)).not.toBe(row)
    expect(standingOf(board, 5, 3)).toBe(others)
    expect(standingOf(board, 0)).toBe(alone)
  })
})

describe('a picked seat', () => {
  it('is redrawn when picked and unpicked, and changes nothing else', () => {
    const board = boardOf(view())
    board.takeChanged()
    board.pick(new Set([0, 5]))
    board.pick(new Set([5, 6]))
    expect(board.takeChanged().sort()).toEqual([0, 5, 6])
    expect(board.looks[5]).toBe(look.free)
  })
})

describe('availability', () => {
  it('is counted by area', () => {
    const board = boardOf(view({ ours: [{ areaId: 'balcony', slot: 0 }] }))
    expect(board.areas).toEqual([
      { capacity: 5, left: 1, access: 0 },
      { capacity: 3, left: 2, access: 0 },
    ])
  })

  it('matches a full recount after any changes', () => {
    const states = fc.string({ unit: fc.constantFrom('.', 'h', 's', 'r', 'b'), minLength: 5, maxLength: 5 })
    const places = fc.array(fc.record({ areaId: fc.constant('stalls'), slot: fc.nat(4) }), { maxLength: 3 })
    const zones = fc.subarray(['A', 'B']).map(zones => new Set(zones))
    const views = fc
      .record({ states, ours: places, asked: places, zonesOnSale: zones })
      .map(({ states: own, ...more }) => view({ ...more, areas: [hallArea(stalls, own)] }))
    fc.assert(
      fc.property(fc.array(views, { minLength: 1, maxLength: 6 }), sequence => {
        const [grown, fresh] = [boardOf(...sequence), boardOf(sequence.at(-1) ?? view())]
        expect(grown.looks).toEqual(fresh.looks)
        expect(grown.areas).toEqual(fresh.areas)
      }),
    )
  })
})
