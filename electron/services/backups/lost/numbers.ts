import type { Order } from '#shared/orders/order'
import type { Connection } from '../../../cluster/etcd/model'
import { readKeys } from '../../../cluster/etcd/read-keys'
import { unchanged } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { createAuditLog, type LastSequenceNumbers } from '../../../terminal/audit-log'
import type { Uses } from '../../../terminal/uses'
import { orderIdIn, recordThatGave, trailEnds } from '../../orders'
import { numbersIn } from '../../selling'
import { obstacle } from './obstacle'
import type { OrderStates } from './records'

const { ledger: sequences } = keyspace
const series: Record<string, keyof LastSequenceNumbers> = {
  '': 'lastOrder',
  R: 'lastReceipt',
  I: 'lastInvoice',
}

const kinds = { lastOrder: 'order', lastReceipt: 'receipt', lastInvoice: 'invoice' } as const

export const parsed = (numbers: readonly string[]) =>
  numbers.flatMap(text => {
    const [, terminalId, letter = '', n] = /^(.+)-([RI]?)(\d+)$/.exec(text) ?? []
    const name = series[letter]
    return terminalId && name ? { terminalId, name, n: Number(n) } : []
  })

/**
 * A till that crashed before its sale was confirmed reuses the sale's number, even if another till's journal has the
 * sale.
 * @throws Refusal `NOT_BROUGHT_BACK` if another order now has one of the lost numbers
 */
export async function requireOwnNumbers(
  connection: Connection,
  { before, after }: OrderStates,
): Promise<void> {
  const known = before ? numbersIn(before) : []
  const ends = await trailEnds(connection)
  for (const { terminalId, name, n } of parsed(numbersIn(after).filter(text => !known.includes(text)))) {
    const record = await recordThatGave(connection, terminalId, kinds[name], n, ends.get(terminalId) ?? 0)
    const owner = record && orderIdIn(record.subject)
    if (owner && owner !== after.orderId) throw obstacle('number')
  }
}

/** A till whose sequences must skip ahead to these numbers, so that it does not issue them again. */
export interface Behind {
  terminalId: string
  modRevision: number
  numbers: LastSequenceNumbers
}

/**
 * The tills' sequences that have not yet reached the order's numbers.
 * @throws Refusal `NOT_BROUGHT_BACK` if one of these tills is still expected to return, because its own journal can be
 * replayed only if its sequences are unchanged
 */
export async function sequencesBehind(
  { connection, replica }: Uses<'connection' | 'replica'>,
  order: Order,
): Promise<Behind[]> {
  const given = parsed(numbersIn(order))
  const tills = [...new Set(given.map(({ terminalId }) => terminalId))]
  const found = await readKeys(
    connection,
    tills.map(terminalId => sequences.key(terminalId)),
  )
  return tills.flatMap(terminalId => {
    const kv = found.get(sequences.key(terminalId))
    const { lastOrder = 0, lastReceipt = 0, lastInvoice = 0 } = kv ? sequences.read(kv) : {}
    const numbers = { lastOrder, lastReceipt, lastInvoice }
    const beyond = given.filter(number => number.terminalId === terminalId && number.n > numbers[number.name])
    if (beyond.length === 0) return []
    const { comparedWith = replica.epoch } = replica.state.terminals.get(terminalId) ?? {}
    if (comparedWith !== replica.epoch) throw obstacle('till', { terminalId })
    for (const { name, n } of beyond) numbers[name] = Math.max(numbers[name], n)
    return { terminalId, modRevision: kv?.modRevision ?? 0, numbers }
  })
}

/** Skips the numbers on behalf of a till that will not do it itself. @returns false if its sequences have changed */
export async function skipNumbers(
  { connection, clock, auditLog: { version } }: Uses<'connection' | 'clock' | 'auditLog'>,
  actor: string,
  { terminalId, modRevision, numbers }: Behind,
): Promise<boolean> {
  const auditLog = createAuditLog({ connection, clock, terminalId, version })
  const { succeeded } = await auditLog.administer({
    compare: [unchanged(auditLog.key, modRevision)],
    success: [],
    sequences: numbers,
    entry: { actor, action: 'numbers-skipped', subject: auditLog.key, detail: numbers },
  })
  return succeeded
}
