import { countryOfTimeZone } from '../../base/countries'
import type { VenueTerms } from '../venue-terms'
import {
  answersTo,
  areApart,
  countsRows,
  type ImportAnswers,
  type ImportAnswerTo,
  type ImportQuestion,
  type ImportQuestionId,
  mustBeAnswered,
  ofWhatComes,
} from './questions'
import type { Rejection } from './rejection'

const examplesAtMost = (id: ImportQuestionId) =>
  /-(columns|notes)$|^refunded-sum$|^noted-no$|^named-limit$/.test(id) ? 40 : 5

export const shortened = (text: string) =>
  (text.length > 60 ? `${text.slice(0, 59)}…` : text).replaceAll('\n', ' ')

/** One pass through a file. Supplies the answers and records each question raised. */
export class Reading {
  readonly questions = new Map<string, ImportQuestion>()
  /** The venue's country. */
  readonly country: string

  constructor(
    readonly venue: VenueTerms & { nowMs: number },
    /** The system that wrote the file, or else the file's name. */
    readonly origin: string,
    private readonly given: ImportAnswers,
  ) {
    this.country = countryOfTimeZone(venue.timeZone)
  }

  /** The file uses the 12-hour clock. */
  hasHalfDays = false
  /** The line that is being read. */
  line = 0
  /** A line can expand into several rows. These rejections apply only if none of a line's rows is imported. */
  readonly ifAllFail = new Map<number, Rejection>()
  private readonly lastLines = new Map<string, number>()
  private readonly askedOfLines: { line: number; question: ImportQuestion; shown: string }[] = []

  /** Removes rejected lines from the questions that apply only to imported rows. */
  forget(lines: ReadonlySet<number>): void {
    const questions = new Set(this.askedOfLines.flatMap(own => (lines.has(own.line) ? own.question : [])))
    for (const question of questions) {
      const left = this.askedOfLines.filter(own => own.question === question && !lines.has(own.line))
      question.count = left.length
      const [all, most] = [[...new Set(left.map(row => row.shown))], examplesAtMost(question.id)]
      question.examples = all.length > most ? [...all.slice(0, most), '…'] : all
      if (left.length === 0) this.questions.delete(question.key)
    }
  }

  /** Whether the user has answered a question, even if the question was not raised. */
  isAnswered = (id: ImportQuestionId): boolean => this.given[id] !== undefined

  /** Whether the user chose this answer. */
  isAnsweredWith = <Id extends ImportQuestionId>(id: Id, answer: ImportAnswerTo<Id>): boolean =>
    this.given[id] === answer

  /** Records another occurrence of a question. */
  ask<Id extends ImportQuestionId>(id: Id, example: string): ImportAnswerTo<Id> {
    return this.askAbout(id, example, {}).answer as ImportAnswerTo<Id>
  }

  /** Like `ask`, but with a separate question for each value. `named` returns additional answers with their labels. */
  askAbout(
    id: ImportQuestionId,
    example: string,
    {
      about,
      named,
      usual,
      own = answersTo[id],
      isInDoubt = mustBeAnswered.includes(id),
    }: {
      about?: string | undefined
      named?(): [string, string][]
      usual?: string | undefined
      own?: readonly string[] | undefined
      /** The file casts doubt on the default, so an explicit answer is required. */
      isInDoubt?: boolean
    },
  ): ImportQuestion {
    const key = about ? `${id}:${about.toLowerCase().replace(/[\s,=]+/g, '-')}` : id
    const given = this.given[key] ?? (areApart.includes(id) ? undefined : this.given[id])
    let question = this.questions.get(key)
    if (!question) {
      const further = named?.() ?? []
      const answers = [...own, ...further.map(([answer]) => answer)]
      const chosen = answers.find(one => one === given)
      question = {
        id,
        key,
        about,
        answers,
        labels: Object.fromEntries(further),
        answer: chosen ?? usual ?? answers[0] ?? '',
        isOpen: false,
        count: 0,
        examples: [],
      }
      this.questions.set(key, question)
    }
    if (!countsRows.includes(id) || this.line === 0 || this.lastLines.get(key) !== this.line) question.count++
    this.lastLines.set(key, this.line)
    // An invalid answer, such as a mistyped agency, must not fall back to the default.
    question.isOpen ||= given === undefined ? isInDoubt : !question.answers.includes(given)
    const shown = shortened(example)
    if (ofWhatComes.includes(id)) this.askedOfLines.push({ line: this.line, question, shown })
    const room = examplesAtMost(id) - question.examples.length
    if (shown && room >= 0 && !question.examples.includes(shown))
      question.examples.push(room > 0 ? shown : '…')
    return question
  }
}
