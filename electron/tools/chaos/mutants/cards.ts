import type { Connection, KeyValue } from '../../../cluster/etcd/model'
import { askedCards } from './hunting'
import type { Mutant } from './mutant'

/** Makes a reservation that is being paid by card look like an uncollected reservation. */
const unasked = (kv: KeyValue): KeyValue =>
  kv.key.startsWith('order:') && kv.value.includes('"reservedUntil"')
    ? { ...kv, value: kv.value.replace('"status":"paying"', '"status":"reserved"') }
    : kv

function cardsUnheeded(connection: Connection): Connection {
  return {
    ...connection,
    async get(...asked) {
      const kv = await connection.get(...asked)
      return kv && unasked(kv)
    },
    openWatch: request =>
      connection.openWatch({
        ...request,
        onResponse: response =>
          request.onResponse({
            ...response,
            changes: response.changes.map(change =>
              change.type === 'put' ? { ...change, kv: unasked(change.kv) } : change,
            ),
          }),
      }),
  }
}

export const cardMutants: Record<string, Mutant> = {
  'card-unheeded': {
    breaks: 'a reservation ends, or is collected once more, while its card waits for the device’s word',
    hunting: askedCards,
    wrap: cardsUnheeded,
  },
}
