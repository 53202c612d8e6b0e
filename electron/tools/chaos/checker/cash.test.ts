import { describe, expect, it } from 'vitest'
import type { ChaosAttempt, HistoryWrite } from '../history'
import { Cash } from './cash'
import { applied, type ChaosKeyspace } from './world'

const put = (key: string, value: object): HistoryWrite => ({
  key,
  value: JSON.stringify(value),
  leaseId: undefined,
})
const shift = { number: 1, float: { EUR: 100_00 } }
const required = [put('config:drawers', { isRequired: true })]
const trayIn = [put('ledger:T01', { shift })]
const sale = (method: string) => [
  put('order:o1', { payments: [{ method, status: 'captured', amountMinor: 15_00 }] }),
  put('audit:T01:1', { terminalId: 'T01', action: 'sale' }),
]
const drop = [put('movement:day:1', { from: shift, amountMinor: 10_00 })]
const closing = (expectedMinor: number, hash = 'a') => [
  put('closing:day:1', { shift, report: { sections: [{ expectedMinor }] }, hash }),
]

function broken(revisions: HistoryWrite[][], attempts: ChaosAttempt[] = []): string[] {
  const cash = new Cash()
  const [before, after]: [ChaosKeyspace, ChaosKeyspace] = [new Map(), new Map()]
  const violations = [required, ...revisions].flatMap((changes, n) => {
    const step = { revision: n + 2, at: 0, changes }
    applied(after, step)
    const found = cash.violations(step, before, after)
    applied(before, step)
    return found
  })
  return [...violations, ...cash.toldViolations(attempts)].map(({ rule }) => rule)
}

describe('every cent', () => {
  it('goes into the tray in its till, and is expected by that tray’s Z report', () => {
    expect(broken([trayIn, sale('cash'), drop, closing(105_00)])).toEqual([])
    expect(broken([trayIn, sale('cash'), drop, closing(90_00)])).toEqual(['z-report-differs'])
  })

  it('stays in the tray that took it while a card payment was pending', () => {
    const step = (status: string) => [
      put('order:o1', {
        payments: ['cash', 'card'].map(method => ({ method, status, amountMinor: 15_00 })),
      }),
      put(`audit:T01:${status}`, { terminalId: 'T01' }),
    ]
    const otherTray = [put('ledger:T01', { shift: { number: 2 } })]
    const begun = [trayIn, step('pending'), otherTray]
    expect(broken([...begun, step('captured'), closing(115_00)])).toEqual([])
    expect(broken([...begun, step('captured'), closing(100_00)])).toEqual(['z-report-differs'])
    expect(broken([...begun, closing(100_00), step('captured')])).toEqual([])
  })

  it('needs a tray if it is cash', () => {
    expect(broken([sale('cash')])).toEqual(['cash-without-drawer'])
    expect(broken([sale('card')])).toEqual([])
  })

  it('stays out of a closed shift, and moves once', () => {
    expect(broken([trayIn, closing(100_00), sale('cash')])).toEqual(['cash-after-closing'])
    expect(broken([drop, drop])).toEqual(['movement-rewritten'])
  })
})

describe('a Z report', () => {
  it('is written once and never changes', () => {
    expect(broken([closing(100_00), closing(100_00, 'b')])).toEqual(['closed-twice'])
    const gone = { key: 'closing:day:1', value: undefined, leaseId: undefined }
    expect(broken([closing(100_00), [gone]])).toEqual(['z-report-gone'])
  })

  it('matches the report given to every till that closed its shift', () => {
    const given = (stepId: string) =>
      ({ subject: { does: 'close-shift', shift: '1' }, outcome: 'ok', stepId }) as ChaosAttempt
    expect(broken([closing(100_00)], [given('a'), given('a')])).toEqual([])
    expect(broken([closing(100_00)], [given('a'), given('b')])).toEqual(['other-z-report'])
  })
})
