import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { ensureBuilt } from '../../tools/testing/built'
import { admin } from '../../tools/testing/computers/computer'
import { mayMakeNetworks } from '../../tools/testing/computers/network'
import { keysAt, lackedAt, openVenueAt, Site, untilCopy } from '../../tools/testing/computers/site'
import { until } from '../../tools/testing/computers/until'
import { soaking } from '../../tools/testing/seed'
import { smallVenue } from '../../tools/testing/venue'
import { entriesPerSnapshot } from '../etcd/local/node-arguments'
import { nodeLogPath } from '../etcd/local/node-log'

const patiently = { timeout: 90_000 }

describe.skipIf(!mayMakeNetworks())(
  'a primary and a standby (needs network namespaces)',
  { timeout: 400_000 },
  () => {
    beforeAll(ensureBuilt)

    it('joins through a one-way firewall, fails over, and recovers the changes that the old primary made alone', async () => {
      using site = new Site()
      const office = await openVenueAt(site.add('office'))
      expect(office.plug.openPorts()).toEqual(['udp', 'udp'])
      office.plug.barCalls()
      const [foyer, code] = [site.add('foyer'), await office.invite('--keeps-data')]
      await foyer.switchOn('--join', code)
      const orderId = await foyer.sell(3)
      await expect(site.add('bar').switchOn('--join', code)).rejects.toThrow(/code/)
      await untilCopy(foyer)
      expect(await foyer.command('computers')).toEqual({
        canSell: true,
        mayFail: 0,
        computers: [
          { till: 'T01', role: 'voter', isOn: true },
          { till: 'T02', role: 'copy', isOn: true },
        ],
        ok: true,
      })
      await expect(foyer.command('take-over')).rejects.toThrow(/T01 \(office\)/)

      await foyer.shutDown()
      const soldAlone = await office.sell(1)
      const {
        eventId,
        hall: { areaId, adultMinor: amountMinor },
      } = smallVenue
      const refund = { operationId: newId(), orderId, places: [{ eventId, areaId, slot: 3 }], amountMinor }
      await office.asAdmin(page => page.orders.refund({ ...refund, to: { method: 'cash' } }))
      await office.shutDown()
      await foyer.switchOn('--join', code)
      const { stop } = await foyer.sees('that it may take over', ({ heir }) => heir?.isThis)
      expect(stop).toEqual({ is: 'switch-on', names: ['T01 (office)'], needed: 1 })
      const { standstill } = await foyer.page()
      await expect(standstill.takeOver()).rejects.toMatchObject({ code: 'NOT_SIGNED_IN' })
      await expect(standstill.unlock({ ...admin, password: 'a guess' })).rejects.toMatchObject({
        data: { reason: 'password' },
      })
      await standstill.unlock(admin)
      await standstill.takeOver()
      await foyer.sell(2)
      expect(await lackedAt(foyer, office)).toEqual([soldAlone])

      // A month later, the old primary is switched on alone.
      await foyer.shutDown()
      await office.stayOffFor(30 * 24)
      await office.switchOn()
      await office.sees('a question', ({ stop }) => stop?.is === 'asking')
      await expect(office.beginSale()).rejects.toMatchObject({ code: 'STARTING' })
      await foyer.switchOn()
      await untilCopy(office)
      await office.sell()
      await expect.poll(() => lackedAt(foyer, office), patiently).toEqual([])
      // The refund has been recovered too, so that seat is available.
      await foyer.sell(3)
      expect(readdirSync(office.dataDir)).toContainEqual(expect.stringMatching(/^etcd-until-/))
      expect(await office.command('audit')).toMatchObject({ ok: true, orders: 6 })
    })

    if (soaking)
      it('catches up a standby that was off for a year, so that it can take over', async () => {
        using site = new Site()
        const office = await openVenueAt(site.add('office'))
        const foyer = await site.join('foyer', office)
        await untilCopy(foyer)
        await foyer.shutDown()
        await foyer.stayOffFor(365 * 24)
        for (let n = 0; n < entriesPerSnapshot; n++) await office.sell()
        await office.asAdmin(page => page.cluster.begin({ task: 'compact' }))
        // After a restart, the primary has only the log entries written since its last snapshot.
        await office.shutDown()
        await office.switchOn()
        await office.sell()

        await foyer.switchOn()
        await untilCopy(foyer)
        await foyer.sell()
        const nodes = await foyer.inNodeAgentsFolder('etcd')
        const logs = () =>
          readdirSync(nodes).map(name => readFileSync(nodeLogPath(join(nodes, name)), 'utf8'))
        await expect.poll(() => logs().join().includes('"applied snapshot"'), patiently).toBe(true)
        office.cutPower()
        await foyer.sees('that it may take over', ({ heir }) => heir?.isThis)
        await until('it has taken over', () => foyer.command('take-over'))
        await foyer.sell()
        expect(await lackedAt(foyer, office)).toEqual([])
        expect(await foyer.command('audit')).toMatchObject({ ok: true })
      })

    if (soaking)
      it('reports the seat that was sold twice when the primary was only unplugged from the network', async () => {
        using site = new Site()
        const office = await openVenueAt(site.add('office'))
        const foyer = await site.join('foyer', office)
        await untilCopy(foyer)
        office.plug.cut()
        // The power fails at each step of the failover.
        for (const made of ['next/snapshot.db', 'next/node', undefined]) {
          foyer.command('take-over').catch(() => {})
          const isThere = async () => made && existsSync(await foyer.inNodeAgentsFolder(made))
          const isDone = async () => (await foyer.generation())?.number === 2
          await until(`it has made ${made}`, async () => (await isThere()) || isDone(), 5)
          foyer.cutPower()
          await foyer.switchOn()
        }
        await foyer.sell(1)
        const twice = await office.sell(1)
        await office.sell(2)
        office.plug.mend()
        await untilCopy(foyer)
        await office.sell()
        await expect.poll(() => lackedAt(foyer, office), patiently).toEqual([twice])
        expect(JSON.stringify(await keysAt(foyer, 'lost:'))).toContain(twice)
        expect(await keysAt(foyer, 'config:restored')).toMatchObject([{ isTakeOver: true }])
      })
  },
)
