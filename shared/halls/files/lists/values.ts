import { labelLength } from '../../plan'
import { type DraftSeat, groupsOf, type PlanDraft } from '../draft'
import type { Reading } from '../reading'

/** `12`, `12a`, `W1`, `C` or `XIV`. */
const usualLabel = /^((\p{L}{1,3}[ -]?)?\p{Nd}+ ?\p{L}?|\p{L}{1,2}|[IVX]+)$/u

/** Asks about seats labelled `aisle` or `1.5`. A later step rejects labels that are too long. */
export function settleOddLabels(draft: PlanDraft, reading: Reading): void {
  const isOdd = ({ label }: DraftSeat) => label.length <= labelLength && !usualLabel.test(label)
  const odd = draft.seats.filter(isOdd)
  if (
    reading.ask(
      'odd-labels',
      odd.map(({ label }) => label),
    ) === 'keep'
  )
    return
  for (const { label, line } of odd) reading.reject('not-a-seat', label, line)
  draft.seats = draft.seats.filter(seat => !isOdd(seat))
}

const currency = /\p{Sc}|(?<![a-z])(euro?|gbp|usd|chf)(?![a-z])/iu
const signs: Record<string, string> = { eur: '€', euro: '€', gbp: '£', usd: '$' }

function currencyIn(text: string): string | undefined {
  const written = currency.exec(text)?.[0].toLowerCase()
  return written && (signs[written] ?? written)
}

/** Normalises a value, so that `£25.00` matches `25,-` and `Stalls` matches `Stalls.` */
function gistOf(text: string): string | number {
  const [, whole, cents = 0] =
    /^(\d+)(?:[.,](?:(\d\d?)|[-–]+))?$/.exec(text.replace(currency, '').trim()) ?? []
  return whole ? Number(`${whole}.${cents}`) : text.toLowerCase().replace(/\s|[.,;:]+$/g, '')
}

/** Replaces variant spellings of a name or price with the first spelling. Different currencies are kept apart. */
export function settleSpellings(seats: readonly DraftSeat[], reading: Reading): void {
  for (const part of ['section', 'level', 'row', 'zone'] as const) {
    const written = groupsOf(
      seats.flatMap(seat => seat[part] ?? []),
      text => text.toLowerCase(),
    ).map(([text]) => text)
    const alike = groupsOf(written, gistOf)
      .flatMap(same =>
        new Set(same.flatMap(text => currencyIn(text) ?? [])).size > 1 ? groupsOf(same, currencyIn) : [same],
      )
      .filter(same => same.length > 1)
    if (
      reading.ask(
        'spellings',
        alike.map(same => same.join(' = ')),
      ) === 'different'
    )
      continue
    const firsts = new Map(alike.flatMap(same => same.map(text => [text.toLowerCase(), same[0]] as const)))
    for (const seat of seats) {
      const first = firsts.get(seat[part]?.toLowerCase() ?? '')
      if (first) seat[part] = first
    }
  }
}
