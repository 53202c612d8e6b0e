import type { HouseTerms } from '../contract'

/** Each question that a file can leave open, with its answers. The first is the usual one. */
export const answersTo = {
  'date-order': ['day-first', 'month-first'],
  sums: ['rows'],
  sheets: ['ignore'],
  'unread-columns': ['ignore'],
  twice: ['once'],
  'shared-address': ['first'],
  'odd-details': ['notes'],
  subscribed: ['yes', 'unknown'],
  'lost-zeros': ['keep', 'pad'],
  ended: ['leave-out', 'bring'],
  unusable: ['leave-out'],
  'plain-discount': ['amount', 'percent'],
  past: ['bring', 'leave-out'],
  'on-sale': ['yes', 'draft'],
  drafts: ['draft'],
  /** Its other answers are the house's layouts. */
  hall: ['none'],
} as const
export type QuestionId = keyof typeof answersTo
export type AnswerTo<Id extends QuestionId> = (typeof answersTo)[Id][number]

/** These have no usual answer: nothing is written until somebody gives one. */
const mustBeAnswered: readonly QuestionId[] = ['date-order', 'sums', 'plain-discount']

/** The answers that somebody has chosen, by the keys of their questions. */
export type Answers = Partial<Record<string, string>>

/** One question covers all rows that it concerns. */
export interface Question {
  id: QuestionId
  /** Such as `ended` or `hall:main-house`. */
  key: string
  about?: string | undefined
  answers: readonly string[]
  answer: string
  isOpen: boolean
  count: number
  examples: string[]
}

export type RejectionReason =
  | 'cut'
  | 'more-cells'
  | 'no-name'
  | 'no-code'
  | 'no-time'
  | 'date'
  | 'sum'
  | 'number'
  | 'yes-no'
  | 'spoiled'
  | 'other-values'
  | 'unfit'

/** A row that cannot come in. A reader throws it. */
export class Rejection {
  line = 0
  constructor(
    readonly reason: RejectionReason,
    readonly value = '',
  ) {}
}

const examplesAtMost = (id: QuestionId) => (id === 'unread-columns' ? 40 : 3)

export const shortened = (text: string) =>
  (text.length > 60 ? `${text.slice(0, 59)}…` : text).replaceAll('\n', ' ')

/** One pass through a file. It gives out the answers, and notes each question. */
export class Reading {
  readonly questions = new Map<string, Question>()

  constructor(
    readonly house: HouseTerms & { nowMs: number },
    /** The system that wrote the file, or else the file's name. */
    readonly origin: string,
    private readonly given: Answers,
  ) {}

  /** Notes that a question concerns one more thing. */
  ask<Id extends QuestionId>(id: Id, example: string): AnswerTo<Id> {
    return this.askAbout(id, example, { answers: answersTo[id] }) as AnswerTo<Id>
  }

  /** As `ask`, where each value has a question and answers of its own. */
  askAbout(
    id: QuestionId,
    example: string,
    { about, answers, usual }: { about?: string; answers: readonly string[]; usual?: string | undefined },
  ): string {
    const key = about ? `${id}:${about.toLowerCase().replace(/[\s,=]+/g, '-')}` : id
    let question = this.questions.get(key)
    if (!question) {
      const chosen = answers.find(one => one === (this.given[key] ?? this.given[id]))
      const isOpen = !chosen && mustBeAnswered.includes(id)
      question = {
        id,
        key,
        about,
        answers,
        answer: chosen ?? usual ?? answers[0] ?? '',
        isOpen,
        count: 0,
        examples: [],
      }
      this.questions.set(key, question)
    }
    question.count++
    const shown = shortened(example)
    if (question.examples.length < examplesAtMost(id) && !question.examples.includes(shown))
      question.examples.push(shown)
    return question.answer
  }
}
