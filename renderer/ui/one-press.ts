import { chordOf } from './chord'

/** Two presses of the same key within this time count as one. */
const onePressMs = 500

interface TimedChord {
  chord: string
  at: number
}

let latest: TimedChord | undefined
/** The key that was pressed last. It differs from `latest` while earlier keys are still queued. */
let lastPressed: string | undefined
let answer: TimedChord | undefined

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
  const chord = chordOf(event)
  const isAgain = lastPressed === chord && answer?.chord === chord && event.timeStamp - answer.at < onePressMs
  lastPressed = chord
  if (!isAgain) answer = undefined
  return isAgain
}

/** Records a click. Key presses separated by a click are never treated as a double press. */
export function clicksBetween(): void {
  lastPressed = undefined
}
