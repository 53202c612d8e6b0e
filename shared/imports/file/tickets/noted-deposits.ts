import { amountText } from '../../../base/money'
import { sum } from '../../../orders/worth'
import { minorIn } from '../cells'
import { ownSystem } from '../fields'
import { type Reading, shortened } from '../reading'
import type { Row } from '../row'

const notedSum =
  /[€£$] ?\d+(?:[.,]\d\d)?|\d+[.,]\d\d(?![./\d])|\d+(?= ?(?:€|euros?\b|deposit))|(?<=(?:deposit|dep|owes):? (?:of )?)\d+(?![./\d])/i
const ofPaid = /\b(dep(osit)?|paid|pd|received|taken|anzahlung|angezahlt)\b/i
const ofOwed = /\b(owe[sd]|owing|to pay|outstanding|bal(ance)?|due(?! to)|short|offen|rest)\b/i

/** Whether a note mentions an outstanding amount. */
export const notesDebt = (note: string): boolean =>
  notedSum.test(note) && ofOwed.test(note) && !/\b(paid|settled|refund\w*|bezahlt)\b/i.test(note)

/** Reads an unpaid row's deposit from its note, if the manager agrees. The rows of an order may repeat the same note. */
export function notedDeposits(reading: Reading) {
  /** For each order's note, the outstanding amount that has not yet been spread over the order's remaining rows. */
  const owed = new Map<string, number | undefined>()
  return (
    row: Row<'tickets'>,
    orderKey: string,
    { minor, currency }: { minor: number; currency: string },
  ): number | undefined => {
    const isOfPayment = (cell: string) =>
      ofPaid.test(cell) || ofOwed.test(cell) || cell === row.text('isPaid')
    const note = (['status', 'isPaid', 'paidBy', 'notes'] as const)
      .flatMap(field => row.all(field))
      .find(cell => notedSum.test(cell) && isOfPayment(cell))
    if (!note || reading.origin === ownSystem) return undefined
    const key = `${orderKey} ${note}`
    if (!owed.has(key)) {
      const all = [...note.matchAll(new RegExp(notedSum, 'gi'))].map(([own]) => minorIn(own, currency) ?? 0)
      const [first = 0, last] = [all[0], all.slice(1).at(-1)]
      const { answer } = reading.askAbout('noted-deposit', '', {
        about: shortened(note),
        usual: ofPaid.test(note) || !ofOwed.test(note) ? 'deposit' : 'rest',
        named: () =>
          last === undefined
            ? []
            : [
                ['all', all.map(amount => amountText(amount, currency)).join(' + ')],
                ['last', amountText(last, currency)],
              ],
      })
      owed.set(key, answer === 'rest' ? first : undefined)
      if (answer !== 'rest') return { deposit: first, all: sum(all), last }[answer] || undefined
    }
    const rest = owed.get(key)
    if (rest === undefined) return undefined
    owed.set(key, Math.max(0, rest - minor))
    return Math.max(0, minor - rest)
  }
}
