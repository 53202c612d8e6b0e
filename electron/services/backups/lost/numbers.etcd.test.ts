import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { cash, held, startTerminal } from '../../../tools/testing/terminal'
import { openSmallVenue } from '../../../tools/testing/venue'
import { workerCluster } from '../../../tools/testing/worker-cluster'
import { requireOwnNumbers } from './numbers'
import { planned } from './plan'
import type { LostRecord } from './records'

it('does not recover a lost sale whose number was reused by its till, or that was made again under another number', async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace))
  await using till = await startTerminal(cluster, { namespace })
  const { basketId, orderId } = await held(till, 0)
  const { order } = await till.selling.commit(till.seller, { basketId, orderId, payments: cash(40_00) })
  const asOrder = (id: string) =>
    requireOwnNumbers(till.connection, { before: undefined, after: { ...order, orderId: id } })

  await expect(asOrder(orderId)).resolves.toBeUndefined()
  await expect(asOrder(newId())).rejects.toMatchObject({ data: { why: 'number' } })

  const after = { ...order, number: 'T02-000001', operations: [...order.operations, newId()] }
  const madeAgain = { records: [], last: {} as LostRecord, kv: undefined, before: order, after }
  await expect(planned(till, madeAgain)).rejects.toMatchObject({ data: { why: 'changed' } })
})
