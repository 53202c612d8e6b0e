import { expect, it } from 'vitest'
import { columnsOf } from '#shared/reports/reports'
import { chartOf } from '../charts/chart-data'
import { type PlainReport, reportPages } from '../pages'
import { rowKinds } from './asked'
import { programmeOf } from './choices'
import { shownIn } from './shown'

const told = { currency: 'EUR', timeZone: 'UTC', businessDayStartsAt: '04:00' }

it('starts with productions that drill down to their dates, and distinguishes two with the same name', () => {
  const { name, plan, rowLink, chartLink: hrefOf } = shownIn('by-event', { period: 'week' })
  const first = ['new', 'Cinderella', '2021-12-26', 13]
  const rows = [
    first,
    ['old', 'Cinderella', '2020-12-26', 9],
    ['ferry', 'Ferry', '2021-01-01', 400],
    ['gala', 'Gala', '2021-12-31', 1],
  ]
  expect(
    plan &&
      chartOf({ name, plan, rows: rows.map(row => [...row, 1, 5, 0, 0, 5, 1]), until: '', told, hrefOf }),
  ).toMatchObject({
    figure: 'Net sales',
    points: [
      { label: 'Cinderella, Sun 26 Dec 2021', href: '/reports/orders?period=week&productionId=new' },
      { label: 'Cinderella, Sat 26 Dec 2020' },
      { label: 'Ferry' },
      { label: 'Gala, Fri 31 Dec 2021' },
    ],
  })
  expect(rowLink?.(first)).toBe('/reports/by-event?period=week&rows=dates&productionId=new')
  expect(shownIn('by-event', { productionId: 'new' }).name).toBe('by-event')
})

it('shows a date beside every performance, and links every sales chart to its orders', () => {
  for (const view of Object.keys(reportPages) as PlainReport[])
    for (const rows of rowKinds) {
      const { name, plan, chartLink } = shownIn(view, { rows })
      const keys = columnsOf(name).map(({ key }) => key)
      if (columnsOf(name).some(({ heading }) => heading === 'event')) expect(keys, name).toContain('starts')
      if (!plan) continue
      expect(keys, name).toEqual(expect.arrayContaining([...plan.by, plan.value]))
      if (view !== 'first-visits') expect(chartLink?.(keys), name).toMatch(/^\/reports\/orders/)
    }
})

it('lists productions by name, adding their dates when the name is ambiguous', () => {
  const dates = [
    ['new', 'Cinderella', '2022-01-02'],
    ['new', 'Cinderella', '2021-12-26'],
    ['ferry', 'Ferry', '2021-03-02'],
    ['ferry', 'Ferry', '2021-03-01'],
    ['old', 'Cinderella', '2020-12-26'],
  ] as const
  const { productions } = programmeOf(
    dates.map(([id, name, day]) => [id, day, name, `${day}T19:30:00Z`, 'Theatre', 1]),
    told,
  )
  expect(productions.map(({ label }) => label)).toEqual([
    'Cinderella, 26 Dec 2021 – 2 Jan 2022',
    'Ferry',
    'Cinderella, Sat 26 Dec 2020 19:30',
  ])
})
