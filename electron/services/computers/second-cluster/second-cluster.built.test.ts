import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import { ensureBuilt } from '../../../tools/testing/built'
import { admin, type Computer } from '../../../tools/testing/computers/computer'
import { mayMakeNetworks } from '../../../tools/testing/computers/network'
import { lackedAt, openVenueAt, Site } from '../../../tools/testing/computers/site'
import { until } from '../../../tools/testing/computers/until'
import { soaking } from '../../../tools/testing/seed'

const patiently = { timeout: 120_000 }

/** Restores with the cable unplugged, so that the restore does not hear the venue. */
async function restoreOn(computer: Computer, backup: string): Promise<Computer> {
  computer.plug.cut()
  await computer.command('restore', backup)
  return computer
}

describe.skipIf(!mayMakeNetworks())(
  'a second cluster (needs network namespaces)',
  { timeout: 600_000 },
  () => {
    beforeAll(ensureBuilt)

    it('holds an old computer that returns after a restore, until an admin chooses and its sales come back', async () => {
      using site = new Site()
      const office = await openVenueAt(site.add('office'))
      const backup = await site.backUp(office)
      await office.sell(1)
      await office.shutDown()
      const spare = await restoreOn(site.add('spare'), backup)
      await spare.switchOn('--nodes', '1')
      await spare.sell(2)

      await office.switchOn()
      expect(await office.hearsSecondCluster()).toMatchObject({
        tills: [{ host: 'spare', address: spare.plug.address }],
        isSelling: true,
        isStopped: true,
      })
      expect(await spare.hearsSecondCluster()).toMatchObject({
        tills: [{ terminalId: 'T01', host: 'office' }],
        isSelling: false,
        isStopped: false,
      })
      await expect(office.beginSale(2)()).rejects.toMatchObject({ code: 'STARTING' })
      await spare.sell()

      const { standstill } = await office.page()
      await expect(
        standstill.chooseCluster({ ...admin, password: 'a guess', keep: 'this' }),
      ).rejects.toMatchObject({
        code: 'SIGN_IN_FAILED',
      })
      await office.commandGiven(
        `${admin.password}\n`,
        'second-cluster',
        '--keep',
        'other',
        '--admin',
        admin.username,
      )
      await expect.poll(() => lackedAt(spare, office), patiently).toEqual([])
      await office.sell()
      expect((await (await office.page()).system.welcome()).terminalId).toBe('T01')
      expect(await lackedAt(spare, office)).toEqual([])
      await expect.poll(() => spare.secondCluster(), patiently).toBeUndefined()
      expect(await spare.command('audit')).toMatchObject({ ok: true, orders: 5 })
    })

    if (soaking)
      it('stops neither of two selling clusters until an admin chooses the older one', async () => {
        using site = new Site()
        const office = await openVenueAt(site.add('office'))
        const spare = await restoreOn(site.add('spare'), await site.backUp(office))
        office.plug.cut()
        await spare.switchOn('--nodes', '1')
        await spare.sell(1)
        // The cluster that gives way has two computers, and its primary may not normally leave.
        const bar = await site.join('bar', spare)
        office.plug.mend()
        for (const computer of [office, spare]) {
          expect(await computer.hearsSecondCluster()).toMatchObject({ isStopped: false })
          await computer.sell()
        }

        await (await office.page()).standstill.chooseCluster({ ...admin, keep: 'this' })
        await expect.poll(() => office.secondCluster(), patiently).toBeUndefined()
        for (const computer of [spare, bar]) await computer.sell()
        await expect.poll(() => lackedAt(office, spare, bar), patiently).toEqual([])
        expect(await office.command('audit')).toMatchObject({ ok: true, orders: 7 })
      })

    if (soaking)
      it('is ignored if it is a stranger, a stolen backup or a revoked computer', async () => {
        using site = new Site()
        const [office] = await Promise.all([
          openVenueAt(site.add('office')),
          openVenueAt(site.add('stranger')),
        ])
        const foyer = await site.join('foyer', office)
        const [backup, id] = [await site.backUp(office), await foyer.id()]
        await foyer.shutDown()
        await office.asAdmin(page => page.computers.replace({ id }))
        await rm(join(foyer.dataDir, 'access.json'))
        const intruders = await Promise.all([foyer, site.add('thief')].map(one => restoreOn(one, backup)))
        for (const intruder of intruders) {
          const { password } = await intruder.command<{ password: string }>('new-password')
          await intruder.switchOn('--nodes', '1')
          await intruder.hearsSecondCluster()
          await (await intruder.page()).standstill.chooseCluster({ ...admin, password, keep: 'this' })
          await until('it sells', async () => (await intruder.status()).phase === 'selling')
        }

        await office.shutDown()
        await office.switchOn()
        await office.sell()
        await pause(3_000)
        expect(await office.secondCluster()).toBeUndefined()
      })
  },
)
