import { beforeEach, expect, it } from 'vitest'
import { answersQuestion, carriesOut, clicksBetween, isAnswerAgain } from './one-press'

const press = (key: string, timeStamp: number) => ({ key, code: '', timeStamp }) as KeyboardEvent

beforeEach(() => {
  isAnswerAgain(press('F12', 0))
})

it('treats a quick double press as one answer, however soon the next prompt appears', () => {
  isAnswerAgain(press('N', 1_000))
  carriesOut(press('N', 1_000))
  answersQuestion()
  expect(isAnswerAgain(press('N', 1_150))).toBe(true)
  expect(isAnswerAgain(press('N', 1_499))).toBe(true)
  expect(isAnswerAgain(press('N', 1_500))).toBe(false)
})

it('accepts a repeated key after a different key, or if it did not answer a prompt', () => {
  carriesOut(press('Enter', 1_000))
  answersQuestion()
  expect(isAnswerAgain(press('F1', 1_050))).toBe(false)
  expect(isAnswerAgain(press('Enter', 1_100))).toBe(false)
  carriesOut(press('F1', 1_200))
  expect(isAnswerAgain(press('F1', 1_250))).toBe(false)
})

it('treats Enter, F1, Enter as separate presses, even if the first Enter was queued', () => {
  for (const key of ['Enter', 'F1']) isAnswerAgain(press(key, 9_000))
  carriesOut(press('Enter', 9_000))
  answersQuestion()
  expect(isAnswerAgain(press('Enter', 9_200))).toBe(false)
})

it('treats the same key after a click as a separate press', () => {
  isAnswerAgain(press('Enter', 20_000))
  carriesOut(press('Enter', 20_000))
  answersQuestion()
  clicksBetween()
  expect(isAnswerAgain(press('Enter', 20_300))).toBe(false)
})
