import { describe, expect, it } from 'vitest'
import { answerOf } from '../testing/cli'
import { seed, soaking } from '../testing/seed'
import { runChaosTest } from './chaos'
import { hunt } from './hunt'
import { mutants } from './mutants'
import type { ChaosOptions } from './options'
import { canRunBeside, previousRelease } from './other-release'
import { restoreRun, wholeRun } from './profile'
import { reportLines } from './report'

/** The short chaos test used in the long tests. Each soak run gives it a new seed. */
const short = {
  ...wholeRun,
  orders: 110,
  nodes: 3,
  terminals: 4,
  leastMs: 25_000,
  mostMs: 180_000,
  leastFaults: 6,
  leastAmbiguous: 2,
} as const
const shortMs = 240_000
const mostRuns = 3
const patiently = { timeout: mostRuns * 2 * shortMs }

/** The first violation fails the test. Only a void run, in which too little happened, is repeated with another seed. */
async function expectNoViolation(options: Omit<ChaosOptions, 'seed'>): Promise<void> {
  for (let run = 1; ; run++) {
    const result = await runChaosTest({ ...options, seed: seed + (run - 1) * 1_000_000 })
    const report = reportLines(result).join('\n')
    console.log(report)
    expect(result.violations, report).toEqual([])
    if (!result.void || run === mostRuns) return expect(result.voidBecause, report).toEqual([])
  }
}

const cannotFreezeProcesses = process.platform === 'win32'

describe('a chaos test', () => {
  it.skipIf(cannotFreezeProcesses)(
    'upholds every guarantee under faults, alongside the previous release',
    patiently,
    async () => {
      const beside = canRunBeside(previousRelease.commit) ? previousRelease.commit : undefined
      const withoutHistory = 'This clone lacks the previous release, which `git fetch --unshallow` gets.'
      if (process.env.CI) expect(beside, withoutHistory).toBeDefined()
      else if (!beside) console.log(withoutHistory)
      await expectNoViolation({ ...short, beside })
    },
  )

  it('keeps each confirmed change exactly once, or reports it, after two restores', patiently, () =>
    expectNoViolation({ ...restoreRun, orders: 90, nodes: 3, terminals: 3 }),
  )

  it('catches an engine that sells a seat twice', { timeout: shortMs }, async () => {
    const brief = { leastMs: 4_000, orders: 20, terminals: 2, faults: ['connections cut'] }
    // The mutant only shows when two tills take a seat at the same moment, so they do nothing else and never pause.
    const racing = { operations: ['sell at once'], thinkMs: 0 }
    expect(await hunt('no-slot-compare', seed, { ...brief, ...racing })).toMatchObject({ caught: true })
  })

  // These tests are slow, so they run only in the soak. They are in this file because chaos tests must not run in
  // parallel with anything else.
  if (soaking)
    it.each(Object.keys(mutants).filter(name => !mutants[name]?.disaster))(
      'catches an engine with %s',
      { timeout: 3 * shortMs },
      async mutant => {
        expect(await hunt(mutant, seed)).toMatchObject({ caught: true })
      },
    )
})

describe('cli campaign', () => {
  it('lists its mutants', async () => {
    const { status, out } = await answerOf(['campaign', '--mutant', 'list'])
    expect(status).toBe(0)
    expect(out.map(line => line.split(' ')[0])).toEqual(Object.keys(mutants))
    expect(out.length).toBeGreaterThanOrEqual(12)
  })

  it('reports invalid arguments', async () => {
    expect(await answerOf(['campaign', '--restore', '--full'])).toMatchObject({ status: 2 })
    expect(await answerOf(['campaign', '--beside', '8eae4a00'])).toMatchObject({ status: 2 })
    expect(await answerOf(['campaign', '--nodes', '4'])).toMatchObject({ status: 2 })
    expect(await answerOf(['campaign', '--mutant', 'unknown'])).toMatchObject({ status: 2 })
  })

  it('reports a void run, not a pass, when too little happened', { timeout: shortMs }, async () => {
    const result = await runChaosTest({
      ...short,
      seed: 1,
      orders: 5,
      leastMs: 2_000,
      leastFaults: 0,
      leastAmbiguous: 1_000,
      mostMs: 2_000,
    })
    expect(result).toMatchObject({ violations: [], void: true, ok: false })
    expect(result.voidBecause.join()).toContain('ambiguous')
  })
})
