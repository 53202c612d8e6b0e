import { answersTo, keyOf, type PlanQuestion } from '#shared/halls/files/reading'
import { faultsOf, openQuestionsOf, type PlanImportPreview } from '#shared/halls/files/trial'
import { problemsOf, stopsPublishing } from '#shared/halls/problems'
import { planFilesText as text } from '#shared/languages/en/halls/files'
import { planText } from '#shared/languages/en/halls/plan'
import { planProblemsText } from '#shared/languages/en/halls/problems'
import { harmless, type Imported } from '../kind'
import { seatsAsRead } from './as-read'

const rejectionsShown = 20

/** The reasons why a plan cannot be published, as sentences. Empty if it can be. */
export function obstaclesOf(
  trial: PlanImportPreview,
  capacity: number | undefined,
  allowsRejected: boolean,
): string[] {
  const problems = problemsOf(trial.plan, capacity)
    .filter(({ kind }) => stopsPublishing[kind])
    .map(({ kind, count, limit = 0, name = '', seats: [one] }) => {
      const where = one ? planText.seatAt(one.section.name, one.row.label, one.seat.label) : name
      return planProblemsText.problems[kind]({ count, limit, where })
    })
  if (allowsRejected) return problems
  return [
    ...problems,
    ...openQuestionsOf(trial).map(question => `Answer ${keyOf(question)} with --answers.`),
    ...(faultsOf(trial).length > 0
      ? ['Parts of the file were rejected. Correct them, or add --allow-rejected.']
      : []),
  ]
}

const inWords = ({ id, about, answer, count, examples }: PlanQuestion) => ({
  id: keyOf({ id, about }),
  text: text.questions[id].ask(count, about),
  count,
  examples,
  answer,
  answers: answersTo[id],
})

function questionLines(asked: PlanQuestion) {
  const { id, text: question, examples, count, answer, answers } = inWords(asked)
  const words: Record<string, string> = text.questions[asked.id].answers
  return [
    `${question} (${text.examples(examples, examples.length === count)})`,
    ...answers.map(one => `  ${one === answer ? '*' : ' '} ${`${id}=${one}`.padEnd(27)} ${words[one]}`),
  ]
}

/** @param end the outcome for the plan, where `written` is the number of seats */
export function reportOf(
  trial: PlanImportPreview,
  obstacles: string[],
  end: { sentence: string; written: number; more?: object },
): Imported {
  const { seats, rejected } = trial
  const sections = trial.plan.sections.length
  const questions = trial.questions.map(inWords)
  const rejections = rejected
    .slice(0, rejectionsShown)
    .map(({ line, reason, value }) => text.inLine(line, text.rejections[reason](value)))
  const unshown = rejected.length > rejectionsShown ? [text.more(rejected.length - rejectionsShown)] : []
  return {
    lines: [
      text.found(seats, sections),
      ...(end.written === 0 ? seatsAsRead(trial.plan) : []),
      ...trial.questions.flatMap(questionLines),
      ...rejections,
      ...unshown,
      ...obstacles,
      end.sentence,
    ].map(harmless),
    result: {
      read: seats + rejected.length,
      written: end.written,
      rejected: rejected.length,
      seats,
      sections,
      questions,
      ...end.more,
      ok: obstacles.length === 0,
    },
  }
}

export const refusedReport = (sentence: string): Imported => ({
  lines: [sentence],
  result: { read: 0, written: 0, rejected: 0, seats: 0, sections: 0, questions: [], ok: false },
})
