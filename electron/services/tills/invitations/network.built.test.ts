import { expect, it } from 'vitest'
import { ensureBuilt } from '../../../tools/testing/built'
import { mayMakeNetworks } from '../../../tools/testing/computers/network'
import { openVenueAt, Site } from '../../../tools/testing/computers/site'
import { until } from '../../../tools/testing/computers/until'
import { cash, newSale, seats } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'

it.skipIf(!mayMakeNetworks())(
  'an invited till sells with one node down and over a slow link, completes an interrupted sale once, and finds a new address (needs network namespaces)',
  { timeout: 400_000 },
  async () => {
    await ensureBuilt()
    using site = new Site()
    const [office, hatch] = [await openVenueAt(site.add('office'), 3), site.add('hatch')]
    const nextAddress = '10.77.0.200'
    hatch.plug.resolve(office.name, nextAddress)
    await hatch.switchOn('--join', await office.invite())
    await hatch.sell(1)
    const [first, second] = [await office.page(), await hatch.page()]

    // That network has no name server.
    const strange = { endpoints: ['http://nodes.example:2379'], namespace: 'house/' }
    expect(await second.access.test({ access: strange })).toMatchObject({
      nodes: [{ problem: { code: 'name-unanswered' } }],
    })

    // Each node has its own port.
    await first.cluster.begin({ task: 'stop', node: 'node-1' })
    for await (const { nodes } of await first.cluster.health())
      if (nodes.some(({ answers }) => !answers)) break
    const endDelay = office.plug.delay()
    await hatch.sell()
    endDelay()

    const sale = newSale()
    const pay = () => second.selling.commit({ ...sale, payments: cash(smallVenue.hall.adultMinor) })
    await second.selling.hold({ ...sale, wanted: seats(2) })
    office.plug.cut()
    await expect(pay()).rejects.toMatchObject({ code: expect.stringMatching(/OUTCOME_UNKNOWN|NO_QUORUM/) })
    await office.sell(3)

    office.plug.readdress(nextAddress)
    office.plug.mend()
    expect(await until('it is paid', pay)).toMatchObject({
      order: { orderId: sale.orderId, number: 'T02-000003' },
    })
    const taken = { state: 'sale', terminalId: 'T02' }
    await expect(first.selling.hold({ ...newSale(), wanted: seats(1, 2) })).rejects.toMatchObject({
      code: 'SEAT_TAKEN',
      data: { taken: [taken, taken] },
    })
  },
)
