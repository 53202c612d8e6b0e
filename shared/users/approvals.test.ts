import { describe, expect, it } from 'vitest'
import { takesApproval } from '../orders/steps'
import { compsIn, givenBetween, isComp } from './approvals'

const line = (priceMinor: number, more: object = {}) => ({ priceMinor, ...more }) as never
const comp = line(0, { isComp: true })

describe('supervisor approval', () => {
  it('is needed for refunds and comps, but not for routine work', () => {
    expect(takesApproval('refund')).toBe(true)
    expect(takesApproval('invoice-cancelled')).toBe(true)
    expect(takesApproval('void')).toBe(false)
    expect(takesApproval('void', { isLate: true })).toBe(true)
    expect(takesApproval('sale')).toBe(false)
    expect(takesApproval('sale', { comps: 1 })).toBe(true)
    expect(takesApproval('exchange')).toBe(false)
    expect(takesApproval('exchange', { backMinor: 1 })).toBe(true)
    expect(takesApproval('exchange', { comps: 1 })).toBe(true)
    // Cancelling the event already counts as approval.
    expect(takesApproval('paid-back', { backMinor: 95_00 })).toBe(false)
  })

  it('is only needed for new comps, not for moving a comp to another seat', () => {
    const order = (...lines: never[]) => ({ lines, refunds: [] })
    expect(givenBetween(order(line(95_00)), order(comp))).toEqual({ comps: 1, backMinor: 0 })
    expect(givenBetween(order(comp, line(95_00)), order(line(95_00), comp))).toMatchObject({ comps: 0 })
    // A carer's free ticket that stays in the order does not offset a new comp.
    expect(givenBetween(order(line(0)), order(line(0), comp))).toMatchObject({ comps: 1 })
  })

  it('is not needed again for a ticket whose zero price was already approved', () => {
    const repriced = { listedMinor: 38_00, reason: 'Press', approvedBy: 'ines' }
    expect(compsIn([comp, line(0, { isComp: true, repriced }), line(0), line(10_00, { isComp: true })])).toBe(
      1,
    )
  })
})

describe('a comp', () => {
  const price = (priceType: string, name: string, priceMinor: number) => ({ priceType, name, priceMinor })
  const prices = [price('adult', 'Adult', 38_00), price('carer', 'Carer', 0), price('comp', 'Comp', 0)]

  it('is a free ticket when others are paid, unless the venue makes it free for everyone eligible', () => {
    expect(isComp({ priceType: 'comp', prices }, ['carer'])).toBe(true)
    expect(isComp({ priceType: 'carer', prices }, [' CARER'])).toBe(false)
    expect(isComp({ priceType: 'adult', prices }, [])).toBe(false)
  })

  it('does not exist at a free event', () => {
    expect(isComp({ priceType: 'adult', prices: [price('adult', 'Adult', 0)] }, [])).toBe(false)
  })
})
