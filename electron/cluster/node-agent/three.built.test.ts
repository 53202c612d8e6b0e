import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { pidsWith } from '../../tools/bench/process-costs'
import { ensureBuilt } from '../../tools/testing/built'
import type { Computer } from '../../tools/testing/computers/computer'
import { mayMakeNetworks } from '../../tools/testing/computers/network'
import {
  keysAt,
  lackedAt,
  openVenueAt,
  Site,
  untilCopy,
  untilThree,
} from '../../tools/testing/computers/site'
import { until } from '../../tools/testing/computers/until'
import { makeDisk } from '../../tools/testing/hanging-disk'
import { soaking } from '../../tools/testing/seed'

// Each test continues with the venue left by the previous one, because setting one up is slow.
describe.skipIf(!mayMakeNetworks())(
  'three computers (needs network namespaces)',
  { timeout: 400_000 },
  () => {
    let site: Site
    let office: Computer
    let foyer: Computer
    let bar: Computer
    const all = (): [Computer, Computer, Computer] => [office, foyer, bar]

    beforeAll(async () => {
      await ensureBuilt()
      site = new Site()
      office = await openVenueAt(site.add('office'))
      foyer = await site.join('foyer', office)
      bar = await site.join('bar', foyer)
    })
    afterEach(async () => {
      await office.sell()
      await expect.poll(() => lackedAt(...all()), { timeout: 90_000 }).toEqual([])
    })
    afterAll(() => site[Symbol.dispose]())

    /** Cuts the power to all computers after each membership change, until the number of voters reaches `voters`. */
    async function withPowerCuts(voters: number): Promise<void> {
      const members = async () => (await office.generation())?.members
      for (;;) {
        // The members may change between two reads, so one read both ends the loop and sets the edition to wait on.
        const before = await members()
        if (before?.list.filter(({ votes }) => votes).length === voters) return
        await until(
          'the members change',
          async () => (await members())?.edition !== before?.edition,
          10,
        ).catch(async (cause: unknown) => {
          throw new Error(`The change is stuck at ${JSON.stringify(await office.topology())}`, { cause })
        })
        for (const one of all()) one.cutPower()
        await Promise.all(all().map(one => one.switchOn()))
      }
    }

    it('all become voters only after an admin agrees, even if the power fails at each step', async () => {
      expect(await untilCopy(office)).toMatchObject({
        asksForVotes: true,
        computers: [{ role: 'voter' }, { role: 'copy' }, { role: 'till' }],
      })
      await office.asAdmin(page => page.computers.setVotes({ votes: 3 }))
      await withPowerCuts(3)
      expect(await untilThree(bar)).toMatchObject({ asksForVotes: false })
    })

    it('restart another computer’s node for a larger quota, and keep selling', async () => {
      const before = await pidsWith(`--data-dir=${bar.dataDir}`)
      await office.restartNodeOf(bar)
      await office.sell()
      await until('its node runs anew', async () =>
        (await pidsWith(`--data-dir=${bar.dataDir}`)).some(pid => !before.includes(pid)),
      )
      await untilThree(office)
    })

    it('prompt once after a power cut, and sell using a computer where no user has logged in', async () => {
      for (const one of all()) one.cutPower()
      for (const one of all()) await one.stayOffFor(1)
      await foyer.boot()
      await office.switchOn()
      const { stop } = await office.sees('a question', ({ stop }) => stop?.is === 'asking')
      expect(stop).toMatchObject({ names: ['T03 (bar)'] })
      expect(await office.command('computers', '--sell-here')).toMatchObject({ canSell: true, mayFail: 0 })
    })

    it('wait for the only computer with the last sales, when one is behind and one has lost its data', async () => {
      for (const one of all()) one.cutPower()
      await foyer.wipeNode()
      await Promise.all([foyer.switchOn(), bar.switchOn()])
      await bar.sees(
        'whom to switch on',
        ({ stop }) => stop?.is === 'switch-on' && stop.names.join() === 'T01 (office)',
      )
      await expect(bar.beginSale()).rejects.toMatchObject({ code: 'STARTING' })
      await office.switchOn()
      await untilThree(office)
    })

    it('converge on one venue after two concurrent failovers', async () => {
      await Promise.all(all().map(one => one.sell()))
      await office.shutDown()
      bar.plug.cut()
      await Promise.all([foyer, bar].map(one => one.command('take-over').then(() => one.sell())))
      bar.plug.mend()
      await office.switchOn()
      await untilCopy(office)
      await Promise.all(all().map(one => one.sell()))
      expect(await office.command('computers', '--votes', '3')).toMatchObject({ mayFail: 1 })
    })

    if (soaking)
      it('restore a backup on any of them, and recover their votes and later sales', async () => {
        const file = join(site.folder, 'backup.db')
        await bar.command('backup', file)
        await foyer.sell()
        const { number = 0 } = (await office.generation()) ?? {}
        await bar.asAdmin(page => page.rescue.restore({ folder: site.folder, name: 'backup.db' }))
        await until('the backup is restored', async () => (await office.generation())?.number === number + 1)
        await untilThree(office)
      })

    if (soaking)
      it('reject a clone, revoke a stolen computer’s access, and give its vote to the next computer', async () => {
        const clone = site.add('clone')
        await bar.shutDown()
        await cp(bar.dataDir, clone.dataDir, { recursive: true })
        await bar.switchOn()
        await untilThree(office)
        await clone.switchOn()
        await clone.sees('that it is a clone', ({ stop }) => stop?.is === 'clone')
        await bar.sell()
        clone.cutPower()

        const [stolen, id] = [bar, await bar.id()]
        stolen.cutPower()
        await office.sell()
        await office.asAdmin(page => page.computers.reportStolen({ id }))
        await stolen.switchOn()
        await stolen.sees('that it is shut out', ({ stop }) => stop?.is === 'shut-out')
        stolen.cutPower()
        expect(JSON.stringify(await keysAt(office, 'terminal:T03'))).toContain('revoked')

        await clone.switchOn('--join', await foyer.invite('--keeps-data'))
        bar = clone
        await withPowerCuts(3)
        await bar.sell()
        await untilThree(office)
        expect(await lackedAt(office, stolen)).toEqual([])
      })

    it('go back to a single primary, even if the power fails at each step', async () => {
      await office.asAdmin(page => page.computers.setVotes({ votes: 1 }))
      await withPowerCuts(1)
      await untilCopy(office)
      for (const one of [foyer, bar]) one.cutPower()
      expect(await office.command('audit')).toMatchObject({ ok: true })
    })
  },
)

if (soaking)
  it.skipIf(!mayMakeNetworks())(
    'two computers keep selling while the leader’s disk hangs (needs network namespaces)',
    { timeout: 400_000 },
    async () => {
      await using disk = makeDisk()
      using site = new Site()
      const office = await openVenueAt(site.add('office', disk.path))
      const others = await Promise.all(['foyer', 'bar'].map(name => site.join(name, office)))
      await office.command('computers', '--votes', '3')
      await disk.whileFrozen(async () => {
        for (const one of [...others, ...others]) await one.sell()
      })
      await untilThree(office)
      await office.sell()
      expect(await lackedAt(office, ...others)).toEqual([])
    },
  )
