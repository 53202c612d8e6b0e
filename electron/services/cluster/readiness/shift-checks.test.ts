import { expect, it } from 'vitest'
import { type Drawer, type Shift, usualRules } from '#shared/drawers/shift'
import { shiftChecks } from './all-checks'

const today = '2026-11-20'
const drawer = (number: number, day: string): Drawer => ({
  number,
  rest: {},
  shift: { drawer: number, day } as Shift,
})
const checks = (drawers: Drawer[], here?: number, isRequired = true) =>
  shiftChecks(() => ({ drawers, here, today, rules: { ...usualRules, isRequired } }))

it('is not ready without a shift at this till, unless the venue does not require shifts', () => {
  expect(checks([drawer(1, today)]).shift()).toEqual({ is: 'not-ready', state: 'none' })
  expect(checks([], undefined, false).shift()).toEqual({ is: 'ready', state: 'none' })
  expect(checks([drawer(1, today)], 1).shift()).toEqual({ is: 'ready', figure: 1 })
})

it('is not ready with yesterday’s tray in the till, since that tray cannot take cash', () => {
  expect(checks([drawer(1, '2026-11-19')], 1, false).shift()).toEqual({ is: 'not-ready', figure: 1 })
})

it('lists unclosed trays from earlier days, but not the safe', () => {
  const drawers = [drawer(0, '2026-01-01'), drawer(1, today), drawer(2, '2026-11-13')]
  expect(checks(drawers).unclosed()).toEqual({ is: 'mind', names: ['2'] })
})
