import { byte, counted, digits, text } from './wire'

export const deviceId = '52500041'

/** A transaction between the card terminal and its bank, whether approved or not. */
export interface Transaction {
  kind: 'payment' | 'reversal' | 'refund' | 'end-of-day'
  amountMinor: number
  /** `00`: approved. */
  result: string
  /** Serves as both the trace number and the receipt number. */
  number: number
  /** For an end-of-day transaction: the number of transactions submitted. */
  count?: number
  /** For a reversal: the number of the reversed payment. */
  of?: number
}

/** A card terminal's transaction log, which starts with yesterday's end-of-day transaction. */
export function createBooks() {
  const all: Transaction[] = [{ kind: 'end-of-day', amountMinor: 0, result: '00', number: 1 }]
  const approved = () => all.filter(({ result }) => result === '00')
  const today = () => approved().slice(approved().findLastIndex(({ kind }) => kind === 'end-of-day') + 1)
  const netOf = (some: Transaction[]) =>
    some.reduce(
      (sum, { kind, amountMinor }) =>
        sum + { payment: 1, reversal: -1, refund: -1, 'end-of-day': 0 }[kind] * amountMinor,
      0,
    )
  const add = (made: Omit<Transaction, 'number'>): Transaction => {
    const transaction = { ...made, number: all.length + 1 }
    all.push(transaction)
    return transaction
  }
  return {
    add,
    last: () => all.at(-1),
    /** The approved transactions, such as `payment 1600`. */
    made: () =>
      approved()
        .slice(1)
        .map(({ kind, amountMinor }) => `${kind} ${amountMinor}`),
    mayReverse: (number: number) =>
      today().some(transaction => transaction.kind === 'payment' && transaction.number === number) &&
      !today().some(({ of }) => of === number),
    closeDay: () =>
      add({ kind: 'end-of-day', result: '00', amountMinor: Math.abs(netOf(today())), count: today().length }),
  }
}
export type FakeCardRecords = ReturnType<typeof createBooks>

/** The payload of a transaction's status information message. Every card is a girocard that ends in 4711. */
export function statusOf({ kind, amountMinor, result, number, count = 0 }: Transaction): string {
  const common = `27${result}04${digits(amountMinor, 6)}0b${digits(number, 3)}0c2030000d1225`
  const girocard = byte(count) + digits(amountMinor, 6)
  if (kind === 'end-of-day')
    return `${common}60${counted(3, `0001${digits(number, 2)}${girocard}${'00'.repeat(42)}`)}`
  const card = `22${counted(2, `672${'e'.repeat(12)}4711f`)}8a058b${counted(2, `${text('girocard')}00`)}`
  return `${common}490978${card}29${deviceId}87${digits(number, 2)}`
}

/** The lines of a transaction's receipts: the merchant copy, and the customer copy if applicable. */
export function receiptsOf({ kind, amountMinor, result, number }: Transaction): string[][] {
  const amount = `EUR ${(amountMinor / 100).toFixed(2).replace('.', ',')}`
  const lines = [
    `Terminal-ID${deviceId.padStart(21)}`,
    `Beleg-Nr.${digits(number, 2).padStart(23)}`,
    '',
    `Betrag${amount.padStart(26)}`,
    ...Array<string>(6).fill('-'.repeat(32)),
    result === '00' ? 'Vorgang erfolgt' : 'Vorgang abgelehnt',
  ]
  const titles = kind === 'end-of-day' ? ['Kassenschnitt'] : ['Händlerbeleg', 'Kundenbeleg']
  return titles.map(title => [title, ...lines])
}
