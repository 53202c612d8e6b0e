import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isDefinedError, safe } from '@orpc/client'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import { connect } from '../../../cluster/connection'
import { openSmallHouse, smallHouse } from '../../../testing/house'
import { launchApp } from '../../../testing/launched-app'
import { quietLog } from '../../../testing/log'
import { mayMakeNetworks, secondComputer } from '../../../testing/second-computer'
import { startAppProcess } from '../../../testing/started-process'
import { cash, newSale, seats } from '../../../testing/terminal'
import { acceptInvitation } from '../access/accept-invitation'

const who = { username: 'ines', password: 'a long password' }
const payments = cash(smallHouse.hall.adultMinor)

it.skipIf(!mayMakeNetworks())(
  'sells on another computer without one of the nodes and over a slow cable, makes a sale once whose cable is cut meanwhile, and finds the first one at another address (only where networks can be made)',
  async () => {
    using computer = secondComputer()
    const folder = await mkdtemp(join(tmpdir(), 'box-office-network-'))
    onTestFinished(() => rm(folder, { recursive: true, force: true }))
    await using first = await launchApp(join(folder, 'first'), undefined, 3)
    const house = connect({
      endpoints: await first.app.endpoints,
      namespace: 'ticketcd/',
      seed: 'test',
      log: quietLog,
    })
    await openSmallHouse(house)
    house.close()
    await first.page.session.setUp({ operationId: newId(), name: 'Ines', ...who })
    await first.page.invitations.invite({ address: computer.address })
    let code = ''
    for await (const { invitation } of await first.page.invitations.state()) {
      code = invitation?.code ?? ''
      if (code) break
    }
    const access = await acceptInvitation(code, { folder: 'second:/till', folderId: 'second' })
    const second = await startAppProcess({ dataDir: join(folder, 'second'), ...access }, computer.within)
    try {
      await second.call('session.signIn', who)
      const sale = newSale()
      await second.call('selling.hold', { ...sale, wanted: seats(1) })
      await second.call('selling.commit', { ...sale, payments })

      // That network has no name server.
      const strange = { endpoints: ['http://nodes.example:2379'], namespace: 'house/' }
      expect(await second.call('access.test', { access: strange })).toMatchObject({
        nodes: [{ problem: { code: 'name-unanswered' } }],
      })

      // Each node has its own port.
      await first.page.cluster.begin({ task: 'stop', node: 'node-1' })
      for await (const { nodes } of await first.page.cluster.health())
        if (nodes.some(({ answers }) => !answers)) break
      for (const seat of [4, 5, 6]) await second.call('selling.hold', { ...newSale(), wanted: seats(seat) })

      await computer.whileSlow(async () => {
        const slow = newSale()
        await second.call('selling.hold', { ...slow, wanted: seats(7) })
        await second.call('selling.commit', { ...slow, payments })
      })

      const cut = newSale()
      await second.call('selling.hold', { ...cut, wanted: seats(2) })
      const paying = second.call('selling.commit', { ...cut, payments })
      computer.cut()
      await expect(paying).rejects.toThrow(/OUTCOME_UNKNOWN|NO_QUORUM/)
      await first.page.selling.hold({ ...newSale(), wanted: seats(3) })

      // When the cable is in again, the first computer has another address: it is found by its name.
      computer.readdress()
      computer.mend()
      const way = () => second.call('access.state', undefined)
      const endpoints = expect.arrayContaining([expect.stringContaining(computer.newAddress)])
      await expect.poll(way, { timeout: 20_000 }).toMatchObject({ now: { endpoints } })
      const paid = async (): Promise<unknown> => {
        try {
          return await second.call('selling.commit', { ...cut, payments })
        } catch (error) {
          if (!/OUTCOME_UNKNOWN|NO_QUORUM/.test(String(error))) throw error
          return paid()
        }
      }
      expect(await paid()).toMatchObject({ order: { orderId: cut.orderId, number: 'T02-000003' } })
      const [taken] = await safe(first.page.selling.hold({ ...newSale(), wanted: seats(1, 2) }))
      expect(isDefinedError(taken) && taken.code === 'SEAT_TAKEN' && taken.data.taken).toMatchObject([
        { state: 'sale', terminalId: 'T02' },
        { state: 'sale', terminalId: 'T02' },
      ])
    } finally {
      await second.kill()
    }
  },
)
