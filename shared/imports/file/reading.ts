import { countryOfTimeZone } from '../../base/countries'
import type { RefusedEntry } from '../contract'
import type { HouseArea, HouseTerms } from '../house-terms'

/** Each question that a file can leave open, with its answers. The first is the usual one. */
export const answersTo = {
  'date-order': ['day-first', 'month-first'],
  sums: ['rows'],
  sheets: ['ignore'],
  'unread-columns': ['ignore'],
  'telling-columns': ['none'],
  twice: ['once'],
  'same-code': ['once', 'each'],
  'odd-code': ['note', 'code'],
  'short-codes': ['typed'],
  'short-cards': ['key'],
  run: ['one', 'each'],
  'one-code': ['first'],
  'price-of': ['each', 'row'],
  'other-total': ['total'],
  'with-article': ['shared'],
  'sum-of': ['row', 'order'],
  discounted: ['less', 'included'],
  'fee-in-sum': ['included', 'apart'],
  'as-above': ['above', 'alone'],
  'no-year': ['next'],
  'date-of-no': ['of-yes', 'of-no'],
  'no-day': ['undated'],
  'day-number': ['date'],
  'just-past': ['past', 'next'],
  'sold-no-year': ['last'],
  'no-hour': ['usual'],
  'past-weekday': ['next', 'past'],
  'code-notes': ['ignore'],
  'order-notes': ['kept'],
  unnumbered: ['known'],
  'for-drafts': ['drafts'],
  'not-listed': ['stay'],
  'other-currency': ['kept'],
  'over-spent': ['empty'],
  'over-value': ['balance'],
  scanned: ['valid'],
  'for-several': ['one'],
  struck: ['cancelled', 'valid'],
  'no-limit': ['any', 'once'],
  'no-balance': ['none', 'full', 'empty'],
  range: ['none', 'one'],
  'used-balance': ['balance', 'rest'],
  ledger: ['none', 'first', 'last'],
  'named-limit': ['limit', 'name'],
  'how-used': ['none', 'full', 'empty'],
  'priced-comp': ['free', 'paid'],
  consent: ['none', 'yes', 'no'],
  'consent-notes': ['kept'],
  'noted-no': ['no', 'note'],
  'noted-of-other': ['note', 'no'],
  'shared-address': ['first'],
  'odd-details': ['notes'],
  subscribed: ['yes', 'unknown'],
  'cut-digits': ['spoiled', 'printed'],
  'lost-zeros': ['keep', 'pad'],
  ended: ['leave-out', 'bring'],
  unusable: ['leave-out'],
  'plain-discount': ['amount', 'percent'],
  fraction: ['share', 'percent'],
  past: ['bring', 'leave-out'],
  'on-sale': ['yes', 'draft'],
  dearer: ['kept'],
  'other-name': ['moved', 'further'],
  'zero-limit': ['any', 'none'],
  drafts: ['draft'],
  'price-words': ['draft'],
  'parts-without-plan': ['draft'],
  'plan-counts': ['plan'],
  'other-parts': ['draft'],
  status: ['paid', 'unpaid', 'cancelled', 'unsold'],
  unticked: ['unpaid', 'paid'],
  'no-way': ['paid', 'unpaid'],
  'part-paid': ['unpaid', 'reduced', 'paid'],
  'paid-in-full': ['paid', 'unpaid'],
  'noted-deposit': ['deposit', 'note'],
  'code-status': ['valid', 'cancelled'],
  'customer-status': ['no', 'nothing'],
  'event-status': ['draft', 'cancelled', 'nothing'],
  'phone-zeros': ['keep', 'pad'],
  withdrawn: ['withdraw'],
  'other-times': ['besides', 'instead'],
  'early-time': ['pm', 'am'],
  'other-time': ['moved', 'further'],
  'other-day': ['further', 'moved'],
  'later-file': ['whole', 'all', 'adds'],
  cancelled: ['no-seat'],
  unpaid: ['reservations'],
  'unpaid-past': ['leave-out', 'owed', 'paid'],
  'part-refunded': ['noted'],
  'refunded-sum': ['lowered'],
  'no-tickets': ['leave-out'],
  'scanned-ahead': ['valid'],
  'no-price': ['free'],
  'sold-ahead': ['undated'],
  undated: ['day-before'],
  history: ['make', 'leave-out'],
  'new-performances': ['none', 'make'],
  'any-seats': ['section'],
  'no-plan': ['standing'],
  final: ['no', 'yes'],
  'final-for': ['all', 'next'],
  'each-payment': ['payments', 'tickets'],
  unsold: ['leave-out', 'sold'],
  /* These have further answers, which name something of the house. */
  hall: ['none'],
  seller: ['before'],
  performance: ['none', 'make'],
  area: ['any'],
  row: ['none', 'free'],
  'no-seat': ['note', 'free'],
} as const
export type QuestionId = keyof typeof answersTo
export type AnswerTo<Id extends QuestionId> = (typeof answersTo)[Id][number]

export const namesTheHouse: readonly QuestionId[] = [
  'hall',
  'seller',
  'performance',
  'area',
  'row',
  'no-seat',
]

/** These have no usual answer: nothing is written until somebody gives one. */
export const mustBeAnswered: readonly QuestionId[] = [
  'date-order',
  'sums',
  'plain-discount',
  'same-code',
  'discounted',
  'run',
  'status',
  'unticked',
  'part-paid',
  'each-payment',
  'zero-limit',
  'other-name',
  'cut-digits',
  'other-times',
  'noted-deposit',
  'fraction',
  'paid-in-full',
  'code-status',
  'customer-status',
  'early-time',
  'past-weekday',
  'just-past',
  'struck',
  'used-balance',
  'other-time',
  'seller',
]

/** No answer to these makes a rejected row readable. */
const ofWhatComes: readonly QuestionId[] = [
  'cancelled',
  'unpaid',
  'undated',
  'hall',
  'on-sale',
  'drafts',
  'price-words',
  'other-parts',
  'parts-without-plan',
  'plan-counts',
  'dearer',
]

/** A row may have the same word in two columns, several seats in one section, or two notes. These count it once. */
const countsRows: readonly QuestionId[] = ['status', 'area', 'sold-no-year', 'noted-no', 'customer-status']

/** The answer to such a question says nothing about one of its kind that is about something. */
const areApart: readonly QuestionId[] = ['early-time', 'unticked']

/** The answers that somebody has chosen, by the keys of their questions. */
export type Answers = Partial<Record<string, string>>

/** One question covers all rows that it concerns. */
export interface Question {
  id: QuestionId
  /** Such as `ended` or `hall:main-house`. */
  key: string
  about?: string | undefined
  answers: readonly string[]
  /** The words for those answers that name something of the house. */
  labels: Record<string, string>
  answer: string
  /** For a row that is not on the plan: the plan's areas, and the numbers of the seats that wait for a row. */
  unknown?: { areas: readonly HouseArea[]; seats: Set<string> }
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
  | 'no-year'
  | 'weekday'
  | 'future'
  | 'run'
  | 'time-order'
  | 'no-issue'
  | 'several-codes'
  | 'no-balance'
  | 'left'
  | 'only-for'
  | 'sum'
  | 'minus'
  | 'no-discount'
  | 'skipped-time'
  | 'percent'
  | 'number'
  | 'yes-no'
  | 'spoiled'
  | 'seat-date'
  | 'other-values'
  | 'unfit'
  | 'no-performance'
  | 'which-date'
  | 'no-seat'
  | 'unclear-seats'
  | 'which-tickets'
  | 'how-many'
  | 'counts'
  | 'seat-count'
  | 'unbalanced'
  | 'only-deposit'
  | 'order-discount'
  | RefusedEntry['reason']

/** A row that cannot come in. A reader throws it. */
export class Rejection {
  line = 0
  /** For a row of tickets, as far as it could be read. */
  sale?: { performance: string; tickets: number; minor: number; currency: string }
  /** Its buyer, and whoever else has its place or barcode. */
  buyers?: [own: string, other: string]
  constructor(
    readonly reason: RejectionReason,
    readonly value = '',
  ) {}
}

const examplesAtMost = (id: QuestionId) =>
  /-(columns|notes)$|^refunded-sum$|^noted-no$|^named-limit$/.test(id) ? 40 : 5

export const shortened = (text: string) =>
  (text.length > 60 ? `${text.slice(0, 59)}…` : text).replaceAll('\n', ' ')

/** One pass through a file. It gives out the answers, and notes each question. */
export class Reading {
  readonly questions = new Map<string, Question>()
  /** The house's. */
  readonly country: string

  constructor(
    readonly house: HouseTerms & { nowMs: number },
    /** The system that wrote the file, or else the file's name. */
    readonly origin: string,
    private readonly given: Answers,
  ) {
    this.country = countryOfTimeZone(house.timeZone)
  }

  /** The file's clock has twelve hours. */
  hasHalfDays = false
  /** The line that is being read. */
  line = 0
  private readonly lastLines = new Map<string, number>()
  private readonly askedOfLines: { line: number; question: Question; shown: string }[] = []

  /** These lines cannot come in, so the questions about what will come do not count them. */
  forget(lines: ReadonlySet<number>): void {
    const questions = new Set(this.askedOfLines.flatMap(own => (lines.has(own.line) ? own.question : [])))
    for (const question of questions) {
      const left = this.askedOfLines.filter(own => own.question === question && !lines.has(own.line))
      question.count = left.length
      const [all, most] = [[...new Set(left.map(own => own.shown))], examplesAtMost(question.id)]
      question.examples = all.length > most ? [...all.slice(0, most), '…'] : all
      if (left.length === 0) this.questions.delete(question.key)
    }
  }

  /** Whether somebody has answered a question, which may not have come up. */
  isAnswered = (id: QuestionId): boolean => this.given[id] !== undefined

  /** Whether somebody has given this answer. */
  isAnsweredWith = <Id extends QuestionId>(id: Id, answer: AnswerTo<Id>): boolean => this.given[id] === answer

  /** Notes that a question concerns one more thing. */
  ask<Id extends QuestionId>(id: Id, example: string): AnswerTo<Id> {
    return this.askAbout(id, example, {}).answer as AnswerTo<Id>
  }

  /** As `ask`, where each value has a question of its own. `named` gives its further answers with their words. */
  askAbout(
    id: QuestionId,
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
      /** The file speaks against the usual answer, so somebody must give one. */
      isInDoubt?: boolean
    },
  ): Question {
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
    // An answer that the question does not have, such as a mistyped agency, must not turn into the usual one.
    question.isOpen ||= given === undefined ? isInDoubt : !question.answers.includes(given)
    const shown = shortened(example)
    if (ofWhatComes.includes(id)) this.askedOfLines.push({ line: this.line, question, shown })
    const room = examplesAtMost(id) - question.examples.length
    if (shown && room >= 0 && !question.examples.includes(shown))
      question.examples.push(room > 0 ? shown : '…')
    return question
  }
}
