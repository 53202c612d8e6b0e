import { withIdsOf } from '../ids'
import { emptyPlan, type HallPlan, seatCountOf } from '../plan'
import type { PlanFile } from './open'
import { type Answers, type Names, type Question, Reading, type Rejection } from './reading'

/** What an import would make of a file. */
export interface Trial {
  plan: HallPlan
  seats: number
  questions: Question[]
  rejected: Rejection[]
}

export interface TrialOptions {
  names: Names
  answers?: Answers
  /** The plan that the file replaces. Its seats, sections and zones keep their ids. */
  before?: HallPlan
}

/** Reads a file with these answers, and with the defaults for the other questions. @throws UnreadableFile */
export function trialOf(file: PlanFile, { names, answers = {}, before = emptyPlan }: TrialOptions): Trial {
  const reading = new Reading(names, answers)
  const plan = withIdsOf(before, file.read(reading))
  const seats = plan.sections.reduce((sum, section) => sum + seatCountOf(section), 0)
  const rejected = reading.rejected.toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0))
  return { plan, seats, questions: reading.questions, rejected }
}

/** The rejections that may be seats which the plan lacks although nobody chose so. */
export const faultsOf = ({ rejected }: Trial): Rejection[] =>
  rejected.filter(({ reason }) => reason !== 'left-out' && reason !== 'sheet')

/** The questions for which no answer is a safe guess, and which nobody has answered. */
export const openQuestionsOf = ({ questions }: Trial): Question[] =>
  questions.filter(({ answer }) => answer === 'open')

/** How many lines, columns, sheets and texts of the file are not in the plan, although nobody chose so. */
export const unreadIn = ({ rejected, questions }: Trial): number =>
  rejected.filter(({ reason }) => reason !== 'left-out').length +
  questions.reduce(
    (sum, { id, count }) => sum + (id === 'unread-columns' || id === 'unread-text' ? count : 0),
    0,
  )
