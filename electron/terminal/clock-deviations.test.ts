import { describe, expect, it } from 'vitest'
import { deviationsOf, differencesAfter } from './clock-deviations'

const nowMs = Date.parse('2031-05-01T20:00:00Z')
const own = { terminalId: 'T01', nowMs }
const shows = (clocks: Record<string, string>) =>
  new Map(Object.entries(clocks).map(([terminalId, clock]) => [terminalId, { clock, beat: 1 }]))

describe('the clocks of other terminals', () => {
  it('are reported if they differ by more than a heartbeat’s age', () => {
    const presences = shows({
      T01: '2031-05-01T18:00:00Z',
      T02: '2031-05-01T21:00:00Z',
      T03: '2031-05-01T19:59:58Z',
      T04: '2031-05-01T19:59:00.300Z',
    })
    expect(differencesAfter([], new Set(presences.keys()), presences, own)).toEqual([
      { terminalId: 'T02', aheadMs: 3_600_000 },
      { terminalId: 'T04', aheadMs: -60_000 },
    ])
  })

  it('are forgotten once they are corrected or their terminal has left', () => {
    const before = ['T02', 'T03', 'T04'].map(terminalId => ({ terminalId, aheadMs: 60_000 }))
    const presences = shows({ T02: '2031-05-01T20:00:00Z', T04: '2031-05-01T21:00:00Z' })
    expect(differencesAfter(before, new Set(['T02', 'T03']), presences, own)).toEqual([
      { terminalId: 'T04', aheadMs: 60_000 },
    ])
  })
})

describe('the wrong clock', () => {
  const hour = 3_600_000
  const ahead = (terminalId: string, aheadMs: number) => ({ terminalId, aheadMs })

  it('is the one that disagrees with the majority, even if it is this terminal’s own', () => {
    expect(deviationsOf([ahead('T02', hour)], ['T01', 'T02', 'T03'], 'T01')).toEqual([
      { terminalId: 'T02', aheadMs: hour, isSure: true },
    ])
    // The same venue, as T02 sees it.
    const others = [ahead('T01', -hour), ahead('T03', 2_000 - hour)]
    expect(deviationsOf(others, ['T01', 'T02', 'T03'], 'T02')).toEqual([
      { terminalId: 'T02', aheadMs: hour - 2_000, isSure: true },
    ])
  })

  it('cannot be identified when the clocks are evenly split', () => {
    const differing = [ahead('T02', hour)]
    const unsure = [{ terminalId: 'T02', aheadMs: hour, isSure: false }]
    expect(deviationsOf(differing, ['T01', 'T02'], 'T01')).toEqual(unsure)
    expect(deviationsOf([], ['T01'], 'T01')).toEqual([])
  })
})
