import type { Socket } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { deviceId, type FakeCardRecords, receiptsOf, statusOf, type Transaction } from './books'
import { heardOn, messageOf, text, tlv } from './wire'

/**
 * What happens once the terminal asks for a card:
 * - `waits`: nothing, until the test supplies an outcome or the till aborts;
 * - `cancels`: the customer presses the red key;
 * - `too-late`: the terminal waits for the till's abort, rejects it, and approves the payment;
 * - `falls-silent`: the terminal stops responding and charges nothing;
 * - `cut-…`: the connection drops before the bank is contacted, or after the bank has approved;
 * - `reverses-itself`: the connection drops after approval, and the terminal then reverses the payment.
 */
export type CardScenario =
  | 'approves'
  | 'declines'
  | 'waits'
  | 'cancels'
  | 'too-late'
  | 'falls-silent'
  | 'cut-before-charge'
  | 'cut-after-charge'
  | 'reverses-itself'

export interface Behaviour {
  password: string
  /** The numeric ISO code of the card terminal's currency. */
  currency: string
  isBusy: boolean
  /** How long the terminal takes to complete a registration after acknowledging it. */
  registersInMs: number
  /** `03` requests initialisation and diagnosis. */
  statusByte: string
  /** Whether the terminal supports "Repeat Receipt". */
  repeats: boolean
  /** Whether the terminal uses "Print Text-Block" when the till allows it, rather than printing line by line. */
  printsBlocks: boolean
}

export interface Device {
  books: FakeCardRecords
  behaviour: Behaviour
  /** Resolves to the customer's action. */
  askForCard(): Promise<CardScenario>
}

/** Serves one connection from a till. Rejects if the till violates the protocol. */
export async function converse(socket: Socket, { books, behaviour, askForCard }: Device): Promise<void> {
  const heard = heardOn(socket)
  let coming = heard.next()
  let registered: { config: number; takesBlocks: boolean } | undefined
  let isAborted = false

  const write = (control: string, data?: string) => void socket.write(messageOf(control, data))
  async function next() {
    const { value } = await coming
    coming = heard.next()
    return value ?? undefined
  }
  /** Sends a message and waits for the till's acknowledgement. */
  async function tell(control: string, data?: string) {
    write(control, data)
    let answer = await next()
    if (answer?.control === '06b0') {
      isAborted = true
      answer = await next()
    }
    if (answer && answer.control !== '8000') throw new Error(`${control} was answered with ${answer.control}`)
  }
  const show = async (status: string) => (registered?.config ?? 0) & 0x08 && tell('04ff', status)

  async function print(transaction: Transaction) {
    if (((registered?.config ?? 0) & 0x86) !== 0x86) return
    for (const [n, lines] of receiptsOf(transaction).entries()) {
      const texts = lines.map(line => tlv('07', text(line))).join('')
      if (behaviour.printsBlocks && registered?.takesBlocks)
        await tell('06d3', tlv('06', tlv('1f07', `0${n + 1}`) + tlv('25', texts + tlv('09', 'ff'))))
      else
        for (const [at, line] of lines.entries())
          await tell('06d1', (at === lines.length - 1 ? '81' : '00') + text(line))
    }
  }

  async function finish(transaction: Transaction) {
    await tell('040f', statusOf(transaction))
    await print(transaction)
    await (transaction.result === '00' ? tell('060f') : tell('061e', transaction.result))
  }

  async function withCard(made: Omit<Transaction, 'number' | 'result'>) {
    isAborted = false
    await show('0a')
    const interrupted = async () => (isAborted || (await coming).value ? 'aborted' : 'falls-silent')
    const chosen = await Promise.race([askForCard(), interrupted()])
    const happens =
      chosen === 'too-late' || chosen === 'falls-silent' ? chosen : isAborted ? 'aborted' : chosen
    if (happens === 'falls-silent') return
    if (happens === 'cut-before-charge') return void socket.destroy()
    if (happens === 'aborted' || happens === 'too-late') {
      if (!isAborted) await next()
      write(happens === 'aborted' ? '8000' : '8483')
    }
    if (happens === 'aborted' || happens === 'cancels') return tell('061e', '6c')
    await show('01')
    await show('04')
    const transaction = books.add({ ...made, result: happens === 'declines' ? '05' : '00' })
    if (happens === 'reverses-itself')
      books.add({ ...made, kind: 'reversal', result: '00', of: transaction.number })
    if (happens === 'cut-after-charge' || happens === 'reverses-itself') return void socket.destroy()
    await finish(transaction)
  }

  async function carryOut(control: string, data: string) {
    const [, amount = '', currency] = /04(\d{12})49(\d{4})$/.exec(data) ?? []
    const amountMinor = Number(amount)
    if (behaviour.isBusy) return write('849c')
    if (control !== '0601' && !data.startsWith(behaviour.password)) return write('8483')
    if (control === '0600') {
      if (data.slice(8, 12) !== behaviour.currency) return write('841e', `6f${behaviour.currency}`)
      registered = { config: Number.parseInt(data.slice(6, 8), 16), takesBlocks: data.includes('0a0206d3') }
      write('8000')
      await delay(behaviour.registersInMs)
      return tell('060f', `19${behaviour.statusByte}29${deviceId}49${behaviour.currency}`)
    }
    const known = ['0601', '0630', '0631', '0650', ...(behaviour.repeats ? ['0620'] : [])]
    if (!registered || !known.includes(control)) return write('8483')
    write('8000')
    if (currency && currency !== behaviour.currency) return tell('061e', '6f')
    if (control === '0601') return withCard({ kind: 'payment', amountMinor })
    if (control === '0631') return withCard({ kind: 'refund', amountMinor })
    if (control === '0650') return finish(books.closeDay())
    if (control === '0630') {
      const of = Number(data.slice(8, 12))
      return books.mayReverse(of) ? withCard({ kind: 'reversal', amountMinor, of }) : tell('061e', 'b5')
    }
    const last = books.last()
    const service = Number.parseInt(data.slice(8, 10), 16)
    if (last && service & 1) await tell('040f', statusOf(last))
    if (last && !(service & 2)) await print(last)
    await tell('060f')
  }

  for (let command = await next(); command; command = await next())
    await carryOut(command.control, command.data)
}
