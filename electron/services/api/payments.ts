import type { ApiInput } from '#shared/api/http/index'
import { keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { storedCode } from '../codes'

/** API clients pass on a gift card code exactly as the customer typed it. */
export const withStoredCodes = (
  { connection }: Uses<'connection'>,
  payments: ApiInput<'createPayment'>['payments'],
) =>
  Promise.all(
    payments.map(async one =>
      one.method === 'gift' ? { ...one, code: await storedCode(connection, keyspace.gift, one.code) } : one,
    ),
  )
