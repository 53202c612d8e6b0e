import { describe, expect, it } from 'vitest'
import { planOf } from '../seat-plan/plan'
import { hallSection } from '../testing/hall'
import type { CanvasContext, Scene } from './scene'
import { numbers } from './shapes'

const section = hallSection({ sectionId: 'stalls', rows: [1001], at: [0, 0] })
const plan = planOf([{ areaId: 'stalls', section }], [])
const half = 0.38

/** The font size and greatest width, in pixels, of each number that is drawn for seats 1, 101 and 1001. */
function drawnAt(pitch: number) {
  const drawn: Record<string, { size: number; width: number }> = {}
  const ctx = {
    font: '',
    fillText(text: string, _x: number, _y: number, width: number) {
      drawn[text] = { size: Number(/([\d.]+)px/.exec(this.font)?.[1]), width }
    },
  }
  const scene = { plan, camera: { scale: pitch / plan.pitch, left: 0, top: 0 }, palette: {} } as Scene
  numbers(ctx as CanvasContext, scene, [0, 100, 1000], half, 'black')
  return drawn
}

describe('seat numbers', () => {
  it.each([24, 28, 32, 44])(
    'with three digits stay legible and inside their seats at a pitch of %i',
    pitch => {
      const { 1: short, 101: long } = drawnAt(pitch)
      expect(long?.width).toBeLessThan(2 * half * pitch - 2)
      expect(long?.size).toBeGreaterThanOrEqual(9)
      expect(short?.size).toBe(Math.min(15, pitch / 2))
    },
  )

  it('are left out until there is room for them', () => {
    expect(Object.keys(drawnAt(24))).toEqual(['1', '101'])
    expect(Object.keys(drawnAt(32))).toEqual(['1', '101', '1001'])
  })
})
