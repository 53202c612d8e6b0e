import type { ColourName } from './colours'
import type { DraftSeat, InRow } from './draft'

/** Every question that a file can raise, with its possible answers. The first is normally the default. */
export const answersTo = {
  sheets: ['all', 'first'],
  'unread-columns': ['ignore'],
  'unread-text': ['ignore'],
  kind: ['open', 'seat', 'wheelchair', 'companion', 'restricted-view', 'house', 'zone', 'no-seat'],
  'odd-labels': ['reject', 'keep'],
  spellings: ['same', 'different'],
  'row-order': ['counted', 'file'],
  blanks: ['above', 'reject'],
  standing: ['standing', 'seats', 'reject'],
  'odd-only': ['every-other', 'all'],
  'maybe-odd': ['all', 'every-other'],
  positions: ['nested', 'absolute'],
  taken: ['free', 'held'],
  ids: ['ids', 'positions'],
  front: ['top', 'bottom'],
  lettering: ['letters', 'without-i-o', 'numbers'],
  numbering: ['from-left', 'from-right', 'odd-left', 'odd-right'],
  gaps: ['leave', 'close'],
  colours: ['zones', 'ignore'],
  'shared-name': ['apart', 'together'],
  twice: ['once', 'keep'],
  'same-label': ['keep', 'letter', 'once'],
  'sections-overlap': ['apart', 'keep'],
  'same-spot': ['apart', 'once', 'keep'],
  'unknown-zone': ['add', 'none'],
  'no-zone': ['one-zone', 'by-section', 'none'],
  kinds: ['read', 'ignore'],
  'lone-companion': ['seat', 'keep'],
  'new-ids': ['new'],
  split: ['split', 'keep'],
} as const
export type PlanQuestionId = keyof typeof answersTo
export type PlanAnswerTo<Id extends PlanQuestionId> = (typeof answersTo)[Id][number]

/** The user's answers, keyed by each question's `keyOf`. Invalid answers are ignored. */
export type PlanAnswers = Partial<Record<string, string>>

/** One question covers all affected items in the file. */
export interface PlanQuestion {
  id: PlanQuestionId
  /** The value being asked about, for questions that are asked once per value. */
  about?: string | undefined
  /** The answer used to build the plan. */
  answer: string
  /** The number of affected seats, rows or sections, and the first few as examples. */
  count: number
  examples: string[]
}

/** A key such as `gaps` or `kind:w/c`. An answer to plain `kind` applies to every value without its own answer. */
export const keyOf = ({ id, about }: Pick<PlanQuestion, 'id' | 'about'>): string =>
  about ? `${id}:${about.toLowerCase().replace(/[\s,=]+/g, '-')}` : id

export type PlanRejectionReason =
  | 'no-row'
  | 'no-seat'
  | 'no-section'
  | 'no-position'
  | 'too-long'
  | 'not-a-number'
  | 'date'
  | 'quantity'
  | 'bad-value'
  | 'not-a-seat'
  | 'far-away'
  | 'sheet'
  | 'left-out'

/**
 * Something in the file that was not included in the plan. `left-out` results from the user's answer; the other reasons
 * are errors in the file.
 */
export interface Rejection {
  reason: PlanRejectionReason
  /** The text that could not be read, or the seat. */
  value: string
  line?: number | undefined
}

/** Default names for items that a file leaves unnamed, in the venue's language. */
export interface DefaultPlanNames {
  section: string
  zone: string
  /** The name prefix for zones created from colours. A number is appended. */
  category: string
  stage: string
  colours: Record<ColourName, string>
  /** Formats a row or seat for use in a question. */
  rowAt(section: string, row: string): string
  seatAt(section: string, row: string, seat: string): string
}

/** A small sample is not enough to answer these questions, so they list more examples. */
const listing: readonly PlanQuestionId[] = [
  'unread-columns',
  'unread-text',
  'odd-labels',
  'spellings',
  'colours',
  'kinds',
]
const examplesAtMost = (id: PlanQuestionId) => (listing.includes(id) ? 20 : 3)

/** One pass through a file. It supplies the answers, and records each question and rejection. */
export class Reading {
  readonly questions: PlanQuestion[] = []
  readonly rejected: Rejection[] = []

  constructor(
    readonly names: DefaultPlanNames,
    private readonly answers: PlanAnswers,
  ) {}

  /**
   * @param concerned the names of the affected items; if empty, the question is not asked
   * @param usual the default, if the file suggests something other than the first answer
   * @param about the value that this question is about
   */
  ask<Id extends PlanQuestionId>(
    id: Id,
    concerned: readonly string[],
    usual?: PlanAnswerTo<Id>,
    about?: string,
  ): PlanAnswerTo<Id> {
    const offered: readonly PlanAnswerTo<Id>[] = answersTo[id]
    const key = keyOf({ id, about })
    const asked = this.questions.find(question => keyOf(question) === key)
    const chosen = asked?.answer ?? this.answers[key] ?? this.answers[id]
    const answer = offered.find(one => one === chosen) ?? usual ?? answersTo[id][0]
    const examples = [...new Set([...(asked?.examples ?? []), ...concerned])]
      .slice(0, examplesAtMost(id))
      .map(shortened)
    if (asked) Object.assign(asked, { count: asked.count + concerned.length, examples })
    else if (concerned.length > 0)
      this.questions.push({ id, about, answer, count: concerned.length, examples })
    return answer
  }

  readonly rowName = ({ section, row }: InRow): string => this.names.rowAt(section, row)
  readonly seatName = ({ section, row, label }: DraftSeat): string => this.names.seatAt(section, row, label)

  reject(reason: PlanRejectionReason, value: string, line?: number): void {
    this.rejected.push({ reason, value: shortened(value), line })
  }
}

const shortened = (text: string) => (text.length > 60 ? `${text.slice(0, 59)}…` : text)
