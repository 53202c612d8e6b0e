import { chordOf } from './keys'

/** Two presses of the same key within this time count as one. */
const onePressMs = 500

interface Press {
  chord: string
  at: number
}

let latest: Press | undefined
let answer: Press | undefined

/** Records `event` as the key being handled. */
export function carriesOut(event: KeyboardEvent): void {
  latest = { chord: chordOf(event), at: event.timeStamp }
}

/** Records that the current key answered a question, so that a quick second press does not answer the next one. */
export function answersQuestion(): void {
  answer = latest
}

/** Whether `event` is a quick second press of the key that just answered a question. */
export function isAnswerAgain(event: KeyboardEvent): boolean {
  const isAgain = answer?.chord === chordOf(event) && event.timeStamp - answer.at < onePressMs
  if (!isAgain) answer = undefined
  return isAgain
}
