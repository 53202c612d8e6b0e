import { describe, expect, it } from 'vitest'
import { agoMs } from './venue-clock'

const minuteMs = 60_000
const noon = Date.parse('2031-05-01T12:00:00.000Z')
const at = (minutes: number) => new Date(noon + minutes * minuteMs).toISOString()
/** Terminals whose clocks show the given number of minutes after noon. */
const showing = (clocks: Record<string, number>) =>
  new Map(Object.entries(clocks).map(([id, minutes]) => [id, { clock: at(minutes), beat: 1 }]))

describe('agoMs', () => {
  const presences = showing({ T01: 0, T02: 0, T03: -180 })
  const own = { terminalId: 'T01', nowMs: noon }

  it('uses the clock that wrote the timestamp, regardless of the local clock', () => {
    expect(agoMs({ terminalId: 'T01' }, at(-20), presences, own)).toBe(20 * minuteMs)
    expect(agoMs({ terminalId: 'T03' }, at(-185), presences, own)).toBe(5 * minuteMs)
    const off = { terminalId: 'T03', nowMs: noon - 180 * minuteMs }
    expect(agoMs({ terminalId: 'T01' }, at(-20), presences, off)).toBe(20 * minuteMs)
  })

  it('uses the step’s terminal if a different terminal wrote the timestamp', () => {
    const step = {
      operationId: 'o',
      action: 'collected',
      at: at(-190),
      by: 'mira',
      terminalId: 'T03',
      record: 1,
    }
    expect(agoMs({ terminalId: 'T01', steps: [step] }, step.at, presences, own)).toBe(10 * minuteMs)
  })

  it('allows for the correction that an outvoted terminal applies to its timestamps', () => {
    const outvoted = new Map([['T03', { clock: at(-180), offsetMs: 180 * minuteMs, beat: 1 }]])
    expect(agoMs({ terminalId: 'T03' }, at(-5), outvoted, own)).toBe(5 * minuteMs)
  })

  it('falls back to the venue’s time if that terminal is not running', () => {
    expect(agoMs({ terminalId: 'T09' }, at(-20), presences, own)).toBe(20 * minuteMs)
  })
})
