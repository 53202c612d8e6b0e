interface OutcomeTraits {
  /** How an import counts the row. `marked` and `noted` rows cause a write, but do not count as imported. */
  counts: 'made' | 'changed' | 'marked' | 'noted' | 'unchanged' | 'refused'
  /** The manager should review rows with this outcome. */
  needsLook?: true
  /** The row's tickets already exist before anything is written. */
  isHere?: true
  /** The row's data will not be imported. */
  staysOut?: true
}

/** The possible outcomes for an entry. `importsText.fates` explains each one. */
export const fateTraits = {
  new: { counts: 'made' },
  namesake: { counts: 'made' },
  'same-number': { counts: 'made', needsLook: true },
  'same-address': { counts: 'made', needsLook: true },
  joins: { counts: 'made', needsLook: true },
  'may-have-moved': { counts: 'made', needsLook: true },
  'shares-code': { counts: 'made', needsLook: true },
  'like-code': { counts: 'made', needsLook: true },
  'beyond-quota': { counts: 'made', needsLook: true },
  'takes-hold': { counts: 'made', needsLook: true },
  'changed-beyond': { counts: 'changed', needsLook: true },
  changed: { counts: 'changed' },
  revived: { counts: 'changed', needsLook: true },
  'unpaid-again': { counts: 'changed', needsLook: true },
  replaces: { counts: 'changed', needsLook: true },
  'other-refund': { counts: 'changed', needsLook: true },
  'came-in-part': { counts: 'changed', needsLook: true },
  final: { counts: 'marked', isHere: true },
  same: { counts: 'unchanged', isHere: true },
  'paid-here': { counts: 'unchanged', isHere: true },
  kept: { counts: 'unchanged', needsLook: true, staysOut: true },
  'still-on': { counts: 'unchanged', needsLook: true, staysOut: true },
  'other-card': { counts: 'unchanged', needsLook: true, staysOut: true },
  'used-in-both': { counts: 'unchanged', needsLook: true },
  'unpaid-here': { counts: 'unchanged', needsLook: true, isHere: true },
  'came-in': { counts: 'unchanged', needsLook: true, isHere: true },
  'has-deposit': { counts: 'unchanged', needsLook: true },
  'refunded-twice': { counts: 'unchanged', needsLook: true },
  'owes-rest': { counts: 'unchanged', needsLook: true },
  'still-due': { counts: 'unchanged', needsLook: true },
  noted: { counts: 'noted' },
  void: { counts: 'unchanged' },
  refused: { counts: 'refused', staysOut: true },
} as const satisfies Record<string, OutcomeTraits>

export type ImportOutcome = keyof typeof fateTraits

export const traitsOf = (fate: ImportOutcome): OutcomeTraits => fateTraits[fate]

export const countOf = (fates: readonly ImportOutcome[], wanted: ImportOutcome): number =>
  fates.filter(fate => fate === wanted).length

export const countedAs = (fates: readonly ImportOutcome[], ...wanted: OutcomeTraits['counts'][]): number =>
  fates.filter(fate => wanted.includes(traitsOf(fate).counts)).length

export const writtenOf = (fates: readonly ImportOutcome[]): number => countedAs(fates, 'made', 'changed')

export const writesAny = (fates: readonly ImportOutcome[]): boolean =>
  countedAs(fates, 'made', 'changed', 'marked', 'noted') > 0

export const comesIn = (fate: ImportOutcome): boolean => !traitsOf(fate).staysOut
