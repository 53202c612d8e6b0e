import { expect, it } from 'vitest'
import { emptySheet, type TrainingSheet, ticked } from '#shared/training/sheet'
import { missOf, turnedTo, withSheet } from './lesson'

const empty = emptySheet(['change', 'family', 'gift'])

it('advances to the next open exercise only when the current one is completed', () => {
  const second = ticked(empty, ['family'])
  const lesson = withSheet(withSheet(undefined, empty), second)
  expect(lesson).toMatchObject({ at: 0, justDone: 'family' })
  expect(withSheet(lesson, ticked(second, ['change']))).toMatchObject({ at: 2, justDone: 'change' })
})

it('reports a miss only for an attempt made while its exercise was shown', () => {
  const tried: TrainingSheet = { tries: 1, rows: empty.rows.map(row => ({ ...row, miss: 'notOne' })) }
  const lesson = withSheet(withSheet(undefined, empty), tried)
  expect(missOf(lesson)).toBe('notOne')
  expect(missOf(turnedTo(lesson, 1))).toBeUndefined()
})
