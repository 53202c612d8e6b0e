import { describe, expect, it } from 'vitest'
import { agoMs, venueClockMs } from './venue-clock'

const minuteMs = 60_000
const noon = Date.parse('2031-05-01T12:00:00.000Z')
const at = (minutes: number) => new Date(noon + minutes * minuteMs).toISOString()
/** Terminals whose clocks show so many minutes after noon. */
const showing = (clocks: Record<string, number>) =>
  new Map(Object.entries(clocks).map(([id, minutes]) => [id, { clock: at(minutes), beat: 1 }]))

describe('houseClockMs', () => {
  it('is the middle one of the clocks, and of two the one that is behind', () => {
    expect(venueClockMs(showing({ T01: 0, T02: 180, T03: 1 }), 0)).toBe(noon + minuteMs)
    expect(venueClockMs(showing({ T01: 5, T02: 0 }), 0)).toBe(noon)
    expect(venueClockMs(new Map(), noon)).toBe(noon)
  })
})

describe('agoMs', () => {
  const presences = showing({ T01: 0, T02: 0, T03: -180 })
  const own = { terminalId: 'T01', nowMs: noon }

  it('goes by the clock that wrote the instant, whatever this one shows', () => {
    expect(agoMs({ terminalId: 'T01' }, at(-20), presences, own)).toBe(20 * minuteMs)
    expect(agoMs({ terminalId: 'T03' }, at(-185), presences, own)).toBe(5 * minuteMs)
    const off = { terminalId: 'T03', nowMs: noon - 180 * minuteMs }
    expect(agoMs({ terminalId: 'T01' }, at(-20), presences, off)).toBe(20 * minuteMs)
  })

  it('goes by the terminal of the step, where another one wrote it', () => {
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

  it('goes by the clock of the venue where that terminal is gone', () => {
    const off = { terminalId: 'T03', nowMs: noon - 180 * minuteMs }
    expect(agoMs({ terminalId: 'T09' }, at(-20), presences, off)).toBe(20 * minuteMs)
  })
})
