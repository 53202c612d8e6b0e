import { describe, expect, it } from 'vitest'
import { type ChaosRunOutcome, rowOf, tableHead, totalOf } from './full-table'
import type { ChaosResult } from './result'

const run = (more: Partial<ChaosResult> = {}): ChaosRunOutcome => ({
  held: true,
  result: {
    orders: 250,
    faults: 20,
    ambiguous: 12,
    oversold: 0,
    lost: 0,
    duplicated: 0,
    void: false,
    ok: true,
    met: 10,
    seconds: 70,
    revisions: 900,
    attempts: 1_200,
    seed: 1,
    nodes: 3,
    terminals: 8,
    mutant: undefined,
    voidBecause: [],
    struck: {},
    outcomes: {},
    violations: [],
    ...more,
  },
})
const tooLittle = run({ void: true, ok: false, voidBecause: ['only 3 faults struck'] })
const notHeld: ChaosRunOutcome = { held: false, seed: 7, nodes: 5, problem: 'a | b' }
const wrong = {
  ok: false,
  oversold: 1,
  violations: [{ rule: 'r', counts: 'oversold' as const, about: 'k' }],
}
const broken = run(wrong)
const wanted = { runs: 2, orders: 500, ambiguous: 20 }

describe('the full chaos test', () => {
  it('passes when enough runs are conclusive and none breaks a guarantee', () => {
    expect(totalOf([run(), run()], wanted)).toMatchObject({ ok: true, void: false, orders: 500, counted: 2 })
    expect(totalOf([run(), tooLittle, run()], wanted)).toMatchObject({ ok: true, orders: 500, voidRuns: 1 })
    expect(totalOf([run(), notHeld, run()], wanted)).toMatchObject({ ok: true, notHeld: 1 })
  })

  it('is inconclusive with too few runs, orders or ambiguous operations', () => {
    expect(totalOf([run(), tooLittle], wanted)).toMatchObject({ ok: false, void: true })
    expect(totalOf([run(), run({ ambiguous: 7 })], wanted)).toMatchObject({ ok: false, void: true })
    expect(totalOf([run(), run({ orders: 249 })], wanted)).toMatchObject({ ok: false, void: true })
  })

  it('fails if any run finds a violation, even a run in which too little happened', () => {
    expect(totalOf([run(), broken], wanted)).toMatchObject({ ok: false, void: false, oversold: 1 })
    const both = run({ ...wrong, void: true })
    expect(totalOf([run(), run(), both], wanted)).toMatchObject({ ok: false, broken: 1, oversold: 1 })
  })

  it('has one row per run, each with the same number of cells', () => {
    const cellsOf = (row: string) => row.split('|').length
    for (const each of [run(), tooLittle, notHeld, broken])
      expect(cellsOf(rowOf(each))).toBe(cellsOf(tableHead[0] ?? ''))
    expect(rowOf(tooLittle)).toContain('void: only 3 faults struck')
    expect(rowOf(notHeld)).toContain('not held: a ¦ b')
    expect(rowOf(broken)).toContain('**broken**')
  })
})
