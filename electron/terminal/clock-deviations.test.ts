import { describe, expect, it } from 'vitest'
import { noVote, voteOn } from './clock-deviations'

const dayMs = 86_400_000

/** The vote at T01, whose own clock comes first. Each terminal has its own computer, unless `hosts` says otherwise. */
const vote = (clocks: number[], { before = noVote, hosts = 'abcdef', passedMs = -dayMs / 2 } = {}) =>
  voteOn(
    clocks.map((aheadMs, n) => ({ terminalId: `T0${n + 1}`, host: hosts.charAt(n), aheadMs })),
    before,
    passedMs,
  )

describe('with a majority', () => {
  it('outvotes the wrong clock, even if it is this terminal’s own', () => {
    expect(vote([0, dayMs, 0])).toMatchObject({
      offsetMs: 0,
      deviations: [{ terminalId: 'T02', aheadMs: dayMs, isSure: true }],
    })
    expect(vote([0, -dayMs, -dayMs])).toMatchObject({
      offsetMs: -dayMs,
      deviations: [{ terminalId: 'T01', aheadMs: dayMs, isSure: true }],
    })
  })

  it('counts a computer once, however many terminals it hosts', () => {
    expect(vote([0, 0, 0, dayMs, dayMs], { hosts: 'aaabc' }).offsetMs).toBe(dayMs)
  })

  it('tells computers with the same name apart by their clocks', () => {
    expect(vote([0, dayMs, dayMs], { hosts: 'aaa' }).offsetMs).toBe(dayMs)
  })

  it('reports a small difference without correcting it, and ignores noise', () => {
    expect(vote([0, 30_000, 32_000])).toMatchObject({ offsetMs: 0, deviations: [{ terminalId: 'T01' }] })
    const before = vote([0, dayMs, dayMs])
    expect(vote([0, dayMs - 2_000, dayMs], { before }).offsetMs).toBe(dayMs)
  })
})

describe('without a majority', () => {
  it('takes the earlier of two clocks, and blames neither', () => {
    expect(vote([0, dayMs])).toMatchObject({
      offsetMs: 0,
      deviations: [{ terminalId: 'T02', aheadMs: dayMs, isSure: false }],
    })
    expect(vote([0, -dayMs], { passedMs: -2 * dayMs }).offsetMs).toBe(-dayMs)
  })

  it('passes over a clock that is behind a time that the venue has reached', () => {
    expect(vote([0, -dayMs]).offsetMs).toBe(0)
    expect(vote([0, dayMs], { passedMs: dayMs / 2 }).offsetMs).toBe(dayMs)
  })

  it('does not change sides when the slow clock catches up with that time', () => {
    expect(vote([0, -dayMs], { before: vote([0, -dayMs]), passedMs: -2 * dayMs }).offsetMs).toBe(0)
  })

  it('keeps the time that a majority has backed when computers are switched off', () => {
    const before = vote([0, dayMs, dayMs])
    expect(vote([0, dayMs], { before }).offsetMs).toBe(dayMs)
    expect(vote([0], { before })).toMatchObject({ offsetMs: dayMs, deviations: [{ terminalId: 'T01' }] })
  })

  it('stops following a single other computer once that one is off', () => {
    const before = vote([0, -dayMs], { passedMs: -2 * dayMs })
    expect(vote([0], { before }).offsetMs).toBe(0)
  })
})
