import { ClusterFailure, type Connection, type Txn, type TxnResult } from '../../../cluster/etcd/model'
import { contestedSeats, dyingTills, type Hunting, quietTills } from './hunting'
import { isTombstone } from './messages'
import type { Mutant, MutantContext } from './mutant'

/* Mutants that draw the wrong conclusion from a missing response. */

const isSilence = (error: unknown) => error instanceof ClusterFailure && error.kind === 'outcome-unknown'

/** Performs the reads of a tombstone transaction without writing the tombstone. */
async function onlyRead(connection: Connection, txn: Txn): Promise<TxnResult> {
  const result = await connection.txn({ compare: [], success: txn.failure ?? [] })
  const [read] = result.results
  const found = read?.op === 'get' && read.kvs.length > 0
  return found ? { ...result, succeeded: false } : { ...result, results: [{ op: 'put', count: 1 }] }
}

/** Immediately resends a transaction that got no response, up to `times` times. The caller sees only the last response. */
async function again(connection: Connection, txn: Txn, times: number): Promise<TxnResult> {
  try {
    return await connection.txn(txn)
  } catch (error) {
    if (!isSilence(error) || times === 0) throw error
    return again(connection, txn, times - 1)
  }
}

const silent = (
  breaks: string,
  hunting: Hunting,
  txn: (connection: Connection, txn: Txn, life: MutantContext) => Promise<TxnResult>,
): Mutant => ({
  breaks,
  hunting,
  wrap: (connection, life) => ({ ...connection, txn: asked => txn(connection, asked, life) }),
})

export const silenceMutants: Record<string, Mutant> = {
  'absent-believed': silent(
    'an order that is not there is taken for one that was never made, without a tombstone',
    quietTills,
    (connection, txn) => (isTombstone(txn) ? onlyRead(connection, txn) : connection.txn(txn)),
  ),
  'recovery-only-reads': silent(
    'a terminal that starts looks what became of its open sales, and buries none',
    dyingTills,
    (connection, txn, { recovering }) =>
      recovering && isTombstone(txn) ? onlyRead(connection, txn) : connection.txn(txn),
  ),
  'blind-retry': silent(
    'the client sends a write without an answer again by itself',
    contestedSeats,
    (connection, txn) => again(connection, txn, 3),
  ),
  'resend-no-believed': silent(
    'a no to the second copy is taken for a no to the first',
    contestedSeats,
    async (connection, txn) => {
      try {
        return await connection.txn(txn)
      } catch (error) {
        if (!isSilence(error)) throw error
        const second = await connection.txn(txn)
        // The mutant trusts only a refusal. If the retry succeeds, it still throws the original error.
        if (second.succeeded) throw error
        return second
      }
    },
  ),
  'silence-means-no': silent(
    'a message without an answer is taken for one that never arrived',
    quietTills,
    async (connection, txn) => {
      try {
        return await connection.txn(txn)
      } catch (error) {
        if (!isSilence(error)) throw error
        throw new ClusterFailure('unavailable', 'No answer')
      }
    },
  ),
}
