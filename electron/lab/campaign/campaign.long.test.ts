import { describe, expect, it } from 'vitest'
import { answerOf } from '../../cli/testing'
import { seed, soaking } from '../../testing/seed'
import { runCampaign } from './campaign'
import { hunt } from './hunt'
import { mutants } from './mutants'
import { hasCommit } from './other-release'
import { restoreRun, wholeRun } from './profile'
import { reportLines } from './report'
import type { CampaignResult } from './result'

/** The short campaign of the long tests. Each soak gives it a new seed. */
const short = {
  ...wholeRun,
  orders: 110,
  nodes: 3,
  terminals: 4,
  leastMs: 25_000,
  mostMs: 60_000,
  leastFaults: 6,
  leastAmbiguous: 2,
} as const
const shortMs = 240_000

/** The release before this one in docs/reference/formats.md. */
const releaseBefore = '8eae4a00'

async function toldRun(seed: number): Promise<CampaignResult> {
  const beside = hasCommit(releaseBefore) ? releaseBefore : undefined
  console.log(
    `A campaign with seed ${seed}, beside ${beside ?? 'no other release: this clone has no history'}`,
  )
  const result = await runCampaign({ ...short, seed, beside })
  console.log(reportLines(result).join('\n'))
  return result
}

const cannotFreezeProcesses = process.platform === 'win32'

describe('a campaign', () => {
  it.skipIf(cannotFreezeProcesses)('keeps every promise under faults', { timeout: 2 * shortMs }, async () => {
    let result = await toldRun(seed)
    // The message keeps the report also when a second try passes.
    expect(result.violations, reportLines(result).join('\n')).toEqual([])
    // On a busy machine too little may happen. Such a run proves nothing and is repeated.
    if (result.void) result = await toldRun(seed + 1_000_000)
    expect(result).toMatchObject({ violations: [], voidBecause: [], ok: true })
  })

  it('has each confirmed change once, or names it, after two restores', {
    timeout: 2 * shortMs,
  }, async () => {
    const result = await runCampaign({ ...restoreRun, seed, orders: 90, nodes: 3, terminals: 3 })
    expect(result, reportLines(result).join('\n')).toMatchObject({
      violations: [],
      voidBecause: [],
      ok: true,
    })
  })

  it('catches an engine that sells a seat twice', { timeout: shortMs }, async () => {
    const brief = { leastMs: 4_000, orders: 20, terminals: 2, faults: ['connections cut'] }
    expect(await hunt('no-slot-compare', seed, brief)).toMatchObject({ caught: true })
  })

  // Only the soak has the time. They are in this file because a campaign needs the computer to itself.
  if (soaking)
    it.each(Object.keys(mutants))('catches an engine with %s', { timeout: 3 * shortMs }, async mutant => {
      expect(await hunt(mutant, seed)).toMatchObject({ caught: true })
    })
})

describe('cli campaign', () => {
  it('names its mutants', async () => {
    const { status, out } = await answerOf(['campaign', '--mutant', 'list'])
    expect(status).toBe(0)
    expect(out.map(line => line.split(' ')[0])).toEqual(Object.keys(mutants))
    expect(out.length).toBeGreaterThanOrEqual(12)
  })

  it('says what it does not understand', async () => {
    expect(await answerOf(['campaign', '--restore', '--full'])).toMatchObject({ status: 2 })
    expect(await answerOf(['campaign', '--nodes', '4'])).toMatchObject({ status: 2 })
    expect(await answerOf(['campaign', '--mutant', 'unknown'])).toMatchObject({ status: 2 })
  })

  it('says void, and is not ok, where too little happened', { timeout: shortMs }, async () => {
    const result = await runCampaign({
      ...short,
      seed: 1,
      orders: 5,
      leastMs: 2_000,
      leastFaults: 0,
      leastAmbiguous: 1_000,
      mostMs: 2_000,
    })
    expect(result).toMatchObject({ void: true, ok: false })
    expect(result.voidBecause.join()).toContain('ambiguous')
  })
})
