import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { ensureBuilt } from '../../tools/testing/built'
import { admin, Computer } from '../../tools/testing/computers/computer'
import { mayMakeNetworks } from '../../tools/testing/computers/network'
import { lackedAt, openVenueAt, Site, untilCopy } from '../../tools/testing/computers/site'
import { until } from '../../tools/testing/computers/until'
import { copyOldPackage, hasOldPackage } from '../../tools/testing/packages/old-package'
import { soaking } from '../../tools/testing/seed'

async function shownCode(at: Computer): Promise<string> {
  for await (const { invitation } of await (await at.page()).invitations.state())
    if (invitation) return invitation.code
  throw new Error('The feed has ended.')
}

describe.skipIf(!mayMakeNetworks())('invited tills (needs network namespaces)', { timeout: 600_000 }, () => {
  beforeAll(ensureBuilt)

  if (soaking)
    it.skipIf(!hasOldPackage)(
      'from release 0.10.0 keep working without a new code (needs the git history)',
      async () => {
        using site = new Site()
        const [office, hatch] = [site.add('office'), site.add('hatch')]
        const { script } = office
        await copyOldPackage(join(site.folder, 'old'))
        office.script = hatch.script = join(site.folder, 'old/out/main/command.js')
        async function update(one: Computer) {
          await one.shutDown()
          one.script = script
          await one.switchOn()
        }
        await openVenueAt(office, 3)
        await hatch.switchOn('--nodes', '1')
        // If the connection test times out, that release uses up the code and saves nothing.
        await until('it has joined', async () => {
          await office.asAdmin(page => page.invitations.invite({ address: office.plug.address }))
          const { saved } = await (await hatch.page()).access.join({ code: await shownCode(office) })
          return saved
        })
        await hatch.shutDown()
        await hatch.switchOn()
        await hatch.sell()

        await update(office)
        const foyer = await site.join('foyer', office)
        await hatch.sell()
        await foyer.sees('the older till', ({ computers }) =>
          computers.some(one => one.till === 'T02' && one.isThroughFirst),
        )
        await update(hatch)
        await untilCopy(hatch)
        await hatch.sell()
        office.cutPower()
        await foyer.command('take-over')
        await hatch.sell()
        await expect.poll(() => lackedAt(hatch, foyer), { timeout: 90_000 }).toEqual([])
      },
    )

  const returns = [
    ['when an admin chooses', 'on'],
    ['automatically if it cannot be heard', 'off'],
  ] as const
  if (soaking)
    it.each(returns)(
      'restore their own backup while signing in is impossible, and the old computer joins them %s',
      async (_, discovery) => {
        using site = new Site()
        const office = await openVenueAt(site.add('office'))
        const hatch = await site.join('hatch', office, [])
        await hatch.command('backup', join(site.folder, 'backup.db'))
        await hatch.sell()
        await hatch.shutDown()
        await office.sell(1)
        office.cutPower()
        await hatch.switchOn('--nodes', '1')
        await hatch.sees('whom to switch on', ({ stop }) => stop?.is === 'switch-on')
        const { standstill, rescue } = await hatch.page()
        await standstill.unlock(admin)
        await rescue.restore({ folder: site.folder, name: 'backup.db' })
        await hatch.sell()
        office.discovery = discovery
        await office.switchOn()
        if (discovery === 'on') {
          expect(await office.hearsSecondCluster()).toMatchObject({ isStopped: true })
          await hatch.hearsSecondCluster()
          await (await hatch.page()).standstill.chooseCluster({ ...admin, keep: 'this' })
        }
        await expect.poll(() => lackedAt(hatch, office), { timeout: 90_000 }).toEqual([])
        await office.sell()
        expect(await hatch.command('audit')).toMatchObject({ ok: true, orders: 6 })
      },
    )

  if (soaking)
    it('stay separate from another venue that gets their addresses, and are replaced in one step', async () => {
      using site = new Site()
      const [office, neighbour] = await Promise.all([
        openVenueAt(site.add('office')),
        openVenueAt(site.add('neighbour')),
      ])
      const [foyer] = await Promise.all([site.join('foyer', office), neighbour.invite('--keeps-data')])
      const { address } = office.plug
      office.plug.readdress(neighbour.plug.address)
      neighbour.plug.readdress(address)
      await foyer.sell()
      expect((await neighbour.topology()).computers).toHaveLength(1)

      const id = await foyer.id()
      await office.asAdmin(page => page.computers.replace({ id }))
      await foyer.sees('that it is shut out', ({ stop }) => stop?.is === 'shut-out')
      const [next, code] = [site.add('next'), await shownCode(office)]
      // The power fails as soon as the venue has accepted the code.
      const cutShort = next.switchOn('--join', code).catch(() => {})
      await office.sees('the new computer', ({ computers }) =>
        computers.some(({ name }) => name.includes('next')),
      )
      next.cutPower()
      await cutShort
      await next.switchOn('--join', code)
      await next.sell()
      expect((await untilCopy(office)).computers.map(({ name }) => name)).toEqual([
        'T01 (office)',
        'T03 (next)',
      ])
      expect(await lackedAt(next, office, foyer)).toEqual([])
    })

  it('cannot sell once their access is revoked, even on the primary’s own machine', async () => {
    using site = new Site()
    const office = await openVenueAt(site.add('office'))
    const beside = new Computer('office', join(site.folder, 'beside'), office.plug)
    await beside.switchOn('--join', await office.invite('--keeps-data'))
    await beside.sell()
    const id = await beside.id()
    await office.asAdmin(page => page.computers.reportStolen({ id }))
    await beside.sees('that it is shut out', ({ stop }) => stop?.is === 'shut-out')
    beside
      .beginSale()()
      .catch(() => {})
    await office.sees('only itself', ({ computers }) => computers.length === 1)
    expect(await office.command('audit')).toMatchObject({ orders: 2 })
  })
})
