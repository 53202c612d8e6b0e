import { beforeEach, expect, it } from 'vitest'
import { answersQuestion, carriesOut, clicksBetween, isAnswerAgain } from './one-press'

const press = (key: string, timeStamp: number) => ({ key, code: '', timeStamp }) as KeyboardEvent

beforeEach(() => {
  isAnswerAgain(press('F12', 0))
})

it('takes a key that answered a question for one answer, however quickly the next question comes', () => {
  isAnswerAgain(press('N', 1_000))
  carriesOut(press('N', 1_000))
  answersQuestion()
  expect(isAnswerAgain(press('N', 1_150))).toBe(true)
  expect(isAnswerAgain(press('N', 1_499))).toBe(true)
  expect(isAnswerAgain(press('N', 1_500))).toBe(false)
})

it('hears the same key again behind another one, and any that answered nothing', () => {
  carriesOut(press('Enter', 1_000))
  answersQuestion()
  expect(isAnswerAgain(press('F1', 1_050))).toBe(false)
  expect(isAnswerAgain(press('Enter', 1_100))).toBe(false)
  carriesOut(press('F1', 1_200))
  expect(isAnswerAgain(press('F1', 1_250))).toBe(false)
})

it('takes Enter, F1, Enter for two presses, also when the first Enter had to wait for its turn', () => {
  for (const key of ['Enter', 'F1']) isAnswerAgain(press(key, 9_000))
  carriesOut(press('Enter', 9_000))
  answersQuestion()
  expect(isAnswerAgain(press('Enter', 9_200))).toBe(false)
})

it('takes the same key after a click for a press of its own', () => {
  isAnswerAgain(press('Enter', 20_000))
  carriesOut(press('Enter', 20_000))
  answersQuestion()
  clicksBetween()
  expect(isAnswerAgain(press('Enter', 20_300))).toBe(false)
})
