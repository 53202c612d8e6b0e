import { expect, it } from 'vitest'
import type { Movement } from '#shared/drawers/movement'
import { usualAccounts } from '#shared/reports/accounts'
import { newlyShared } from './accounts-form'
import { openPointsOf } from './open-points'

it('asks only once about accounts that share a number or a name', () => {
  const usual = { numbers: usualAccounts, titles: {}, noTaxName: '' }
  const shared = { ...usual, numbers: { ...usualAccounts, tickets: '1000 ' } }
  expect(newlyShared(usual, shared)).toContain('“Cash in the drawers” and “Tickets earned” share “1000”')
  expect(newlyShared(shared, shared)).toBe('')
  expect(newlyShared(usual, { ...usual, titles: { fees: 'Tickets earned' } })).toContain(
    'share “Tickets earned”',
  )
})

it('finds a month’s unfinished work and ignores the next month’s', () => {
  const date = (name: string, starts: string, promoter: string | null) => [
    name,
    name,
    starts,
    promoter,
    1,
    9,
    0,
    0,
    9,
  ]
  const dates = [
    date('Late show', '2020-12-01T00:30Z', 'Nordlicht'),
    date('Our own', '2020-11-20T19:00Z', null),
    date('Next', '2020-12-01T19:00Z', 'Nordlicht'),
  ]
  const counted = {
    day: '2020-11-29',
    currency: 'EUR',
    takenAt: 'T01',
    to: {},
    amountMinor: 5_00,
  } as Movement
  const points = openPointsOf({
    days: { from: '2020-11-01', until: '2020-11-30' },
    venue: { timeZone: 'UTC', businessDayStartsAt: '04:00' },
    pages: [
      {
        currency: 'EUR',
        reports: [
          {
            name: 'cash-without-shift',
            rows: [
              ['2020-11-29', 5_00],
              ['2020-11-30', 606_00],
            ],
          },
          { name: 'statement-dates', rows: dates },
          { name: 'owed', rows: [['dueBack', 0]] },
        ],
      },
    ],
    unclosed: ['2020-12-01'],
    unapproved: ['2020-11-02', '2020-11-02'],
    movements: [counted],
    settlements: [],
    events: [{ eventId: String(dates[0]?.[0]), productionId: 'late' }],
  })
  expect(points).toMatchObject([
    { kind: 'uncounted', sum: '€606.00', links: [{ label: 'Mon 30 Nov 2020: €606.00' }] },
    { kind: 'unapproved', links: [{ label: 'Mon 2 Nov 2020' }] },
    {
      kind: 'unsettled',
      links: [{ label: 'Late show', href: expect.stringContaining('productionId=late') }],
    },
  ])
})
