import { expect, it } from 'vitest'
import { inSameRun } from './same-run'

it('suggests this run’s dates, even across New Year, but not last season’s', () => {
  const on = (start: string) => ({ eventId: start, start })
  const namesakes = ['2025-12-20', '2027-01-02', '2027-03-25'].map(on)
  expect(inSameRun([on('2026-12-05')], namesakes)).toEqual(['2027-01-02', '2027-03-25'])
})
