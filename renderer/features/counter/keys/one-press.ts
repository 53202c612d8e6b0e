import { chordOf } from './keys'

/** Two presses of one key within this time, in milliseconds, are one to whoever pressed them. */
const onePressMs = 500

interface Press {
  chord: string
  at: number
}

let latest: Press | undefined
let answer: Press | undefined

/** `event` is the key that is carried out now. */
export function carriesOut(event: KeyboardEvent): void {
  latest = { chord: chordOf(event), at: event.timeStamp }
}

/** The key that is carried out has answered a question: pressed again at once it is no answer to the next one. */
export function answersQuestion(): void {
  answer = latest
}

/** Whether `event` is the key that has just answered a question, once more. */
export function isAnswerAgain(event: KeyboardEvent): boolean {
  const isAgain = answer?.chord === chordOf(event) && event.timeStamp - answer.at < onePressMs
  if (!isAgain) answer = undefined
  return isAgain
}
