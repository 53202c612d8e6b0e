import { withIdsOf } from '../ids'
import { emptyPlan, type HallPlan, seatCountOf } from '../plan'
import type { PlanFile } from './open'
import {
  type DefaultPlanNames,
  type PlanAnswers,
  type PlanQuestion,
  Reading,
  type Rejection,
} from './reading'

/** A preview of importing a file. */
export interface PlanImportPreview {
  plan: HallPlan
  seats: number
  questions: PlanQuestion[]
  rejected: Rejection[]
}

export interface PlanPreviewOptions {
  names: DefaultPlanNames
  answers?: PlanAnswers
  /** The plan that the file replaces. The ids of its seats, sections and zones are preserved. */
  before?: HallPlan
}

/** Reads a file with these answers, and with the defaults for the other questions. @throws UnreadableFile */
export function trialOf(
  file: PlanFile,
  { names, answers = {}, before = emptyPlan }: PlanPreviewOptions,
): PlanImportPreview {
  const reading = new Reading(names, answers)
  const plan = withIdsOf(before, file.read(reading))
  const seats = plan.sections.reduce((sum, section) => sum + seatCountOf(section), 0)
  const rejected = reading.rejected.toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0))
  return { plan, seats, questions: reading.questions, rejected }
}

/** The rejections that may have left seats out of the plan unintentionally. */
export const faultsOf = ({ rejected }: PlanImportPreview): Rejection[] =>
  rejected.filter(({ reason }) => reason !== 'left-out' && reason !== 'sheet')

/** The unanswered questions that have no safe default. */
export const openQuestionsOf = ({ questions }: PlanImportPreview): PlanQuestion[] =>
  questions.filter(({ answer }) => answer === 'open')

/** How many lines, columns, sheets and texts in the file were unintentionally left out of the plan. */
export const unreadIn = ({ rejected, questions }: PlanImportPreview): number =>
  rejected.filter(({ reason }) => reason !== 'left-out').length +
  questions.reduce(
    (sum, { id, count }) => sum + (id === 'unread-columns' || id === 'unread-text' ? count : 0),
    0,
  )
