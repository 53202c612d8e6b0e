import type { ApiInput } from '#shared/api/http/index'
import { keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { storedCode } from '../codes'

/** A program passes a gift card's code on as the guest has typed it. */
export const withStoredCodes = (
  { connection }: Uses<'connection'>,
  payments: ApiInput<'createPayment'>['payments'],
) =>
  Promise.all(
    payments.map(async one =>
      one.method === 'gift' ? { ...one, code: await storedCode(connection, keyspace.gift, one.code) } : one,
    ),
  )
