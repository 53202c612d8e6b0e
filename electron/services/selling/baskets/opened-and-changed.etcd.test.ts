import { expect, it } from 'vitest'
import { ClusterFailure, type Connection } from '../../../cluster/etcd/model'
import { newSale, seats, startTerminal } from '../../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../../tools/testing/venue'
import { workerCluster } from '../../../tools/testing/worker-cluster'

it('shows a basket whose opening got no response and that a supervisor changed before the retry', async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace))
  await using south = await startTerminal(cluster, { namespace, id: 'T02' })
  const { basketId, orderId } = newSale()

  /** The basket is opened, the response is lost, and a supervisor releases one of its seats before the retry. */
  let lost = false
  const losing = (): Connection => {
    const real = cluster.connection(namespace, { seed: 'T01' })
    return {
      ...real,
      async txn(txn, options) {
        const result = await real.txn(txn, options)
        if (lost || !txn.success.some(op => op.op === 'put' && op.key === `basket:T01:${basketId}`))
          return result
        lost = true
        await south.caughtUp()
        const places = [{ eventId: smallVenue.eventId, areaId: smallVenue.hall.areaId, slot: 2 }]
        await south.selling.baskets.free(south.seller, { terminalId: 'T01', basketId, places })
        throw new ClusterFailure('outcome-unknown', 'lost')
      },
    }
  }
  await using north = await startTerminal({ connection: losing }, { namespace, id: 'T01' })

  // Another basket on the same lease keeps the lease alive.
  await north.selling.hold(north.seller, { ...newSale(), wanted: seats(5) })

  const held = await north.selling.hold(north.seller, { basketId, orderId, wanted: seats(1, 2) })
  // The response contains the stored basket, not the requested one.
  expect(held.stored).toMatchObject({ basketId, lines: [{ slot: 1 }] })
  for await (const { value } of north.selling.till.follow(undefined, undefined)) {
    expect(value.baskets).toMatchObject([{ lines: [{ slot: 5 }] }, { basketId, lines: [{ slot: 1 }] }])
    break
  }
  // It can be released like any other.
  await north.selling.release(basketId)
  expect(await north.connection.get(`claim:${smallVenue.eventId}:hall:000001`)).toBeUndefined()
})
