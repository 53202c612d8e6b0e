import type { HouseArea } from '../house-terms'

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
  'over-paid': ['noted'],
  'sold-in': ['kept'],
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
export const ofWhatComes: readonly QuestionId[] = [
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
export const countsRows: readonly QuestionId[] = [
  'status',
  'area',
  'sold-no-year',
  'noted-no',
  'customer-status',
]

/** The answer to such a question says nothing about one of its kind that is about something. */
export const areApart: readonly QuestionId[] = ['early-time', 'unticked', 'ended']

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

/** Such a question can keep rows out, so the trial has it above them. It stays there when it is answered. */
export const isPressing = ({ id }: Question) =>
  [
    ...mustBeAnswered,
    'performance',
    'new-performances',
    'row',
    'telling-columns',
    'other-day',
    'price-of',
    'no-price',
    'over-paid',
    'sold-in',
    'other-parts',
    'unpaid-past',
    'part-refunded',
    'refunded-sum',
    'event-status',
    'noted-no',
    'noted-of-other',
    'short-codes',
    'short-cards',
    'no-limit',
    'no-way',
    'code-notes',
    'scanned',
    'unnumbered',
    'for-drafts',
    'not-listed',
    'other-currency',
    'odd-code',
    'any-seats',
    'parts-without-plan',
    'with-article',
    'plan-counts',
    'dearer',
    'over-spent',
    'over-value',
    'for-several',
    'sum-of',
    'other-total',
    'fee-in-sum',
    'unsold',
    'no-balance',
    'ledger',
    'range',
    'named-limit',
    'how-used',
    'priced-comp',
    'as-above',
    'no-seat',
    'later-file',
  ].includes(id)
