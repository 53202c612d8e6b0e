import { expect, it } from 'vitest'
import { newSale, seats, startTerminal } from '../../../tools/testing/terminal'
import { openSmallVenue } from '../../../tools/testing/venue'
import { workerCluster } from '../../../tools/testing/worker-cluster'

it('uses another lease for a hold when the lease for new baskets has expired', async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace))
  await using till = await startTerminal(cluster, { namespace })
  const first = newSale()
  const { leaseId } = await till.selling.hold(till.seller, { ...first, wanted: seats(1) })
  await till.connection.leases.revoke(leaseId)

  const second = await till.selling.hold(till.seller, { ...newSale(), wanted: seats(2) })
  expect(second.leaseId).not.toBe(leaseId)
  expect(second.stored.lines).toMatchObject([{ slot: 2 }])
  // The basket on the expired lease has ended, and another hold does not reopen it.
  const more = till.selling.hold(till.seller, { ...first, wanted: seats(3) })
  await expect(more).rejects.toMatchObject({ code: 'HOLD_EXPIRED' })
})
