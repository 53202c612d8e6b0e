import type { DrawersState } from '#shared/drawers/contract'
import { isLeftOpen } from '#shared/drawers/shift'
import type { ReadinessChecks } from '.'

/** Checks that this till can take cash, and that no tray from an earlier day is waiting to be counted. */
export const shiftChecks = (
  drawers: () => Pick<DrawersState, 'drawers' | 'here' | 'today' | 'rules' | 'asksPaperOf'>,
): Pick<ReadinessChecks, 'shift' | 'unclosed'> => ({
  shift() {
    const { drawers: all, here, today, rules, asksPaperOf } = drawers()
    if (asksPaperOf) return { is: 'not-ready', state: 'numbers' }
    const shift = all.find(({ number }) => number === here)?.shift
    if (!shift) return { is: rules.isRequired ? 'not-ready' : 'ready', state: 'none' }
    return { is: shift.day < today ? 'not-ready' : 'ready', figure: shift.drawer }
  },
  unclosed() {
    const { drawers: all, today } = drawers()
    const left = all.filter(drawer => isLeftOpen(drawer, today))
    return { is: left.length > 0 ? 'mind' : 'ready', names: left.map(({ number }) => String(number)) }
  },
})
