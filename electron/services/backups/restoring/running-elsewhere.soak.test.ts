import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { ensureBuilt } from '../../../tools/testing/built'
import type { Computer } from '../../../tools/testing/computers/computer'
import { mayMakeNetworks } from '../../../tools/testing/computers/network'
import { lackedAt, openVenueAt, Site } from '../../../tools/testing/computers/site'
import { until } from '../../../tools/testing/computers/until'

const name = 'backup.db'

const needingCode = (at: Computer) =>
  at.asAdmin(async page => {
    for await (const { tills } of await page.invitations.state())
      return tills.flatMap(({ computer, needsCode }) => (needsCode ? computer : []))
    throw new Error('The feed has ended.')
  })

describe.skipIf(!mayMakeNetworks())('a restore (needs network namespaces)', { timeout: 600_000 }, () => {
  beforeAll(ensureBuilt)

  it('on another computer is refused while the venue is running, unless it is overridden', async () => {
    using site = new Site()
    const [office, spare] = [await openVenueAt(site.add('office')), site.add('spare')]
    const chosen = { folder: site.folder, name }
    const file = join(site.folder, name)
    await office.command('backup', file)
    await expect(spare.command('restore', file)).rejects.toThrow(
      /exits with 1.*still running on T01 \(office\).*--even-if-running/s,
    )
    const inPlace = await office.asAdmin(page => page.rescue.preview(chosen))
    expect(inPlace.runningOn).toBeUndefined()

    await spare.switchOn('--nodes', '1')
    const { runningOn } = await until('it has a preview', async () =>
      (await spare.page()).rescue.preview(chosen),
    )
    expect(runningOn).toEqual(['T01 (office)'])
    const { rescue } = await spare.page()
    const restoreId = newId()
    await rescue.restore({ ...chosen, restoreId })
    await expect
      .poll(() => rescue.progress({ restoreId }), { timeout: 90_000 })
      .toMatchObject({ is: 'failed', detail: { code: 'backup.venueIsRunning' } })

    await spare.shutDown()
    spare.plug.mend()
    expect(await spare.command('restore', file, '--even-if-running')).toMatchObject({ ok: true })
  })

  it('on a new computer asks for a code for each old one, which even a selling primary can enter', async () => {
    using site = new Site()
    const office = await openVenueAt(site.add('office'))
    const foyer = await site.join('foyer', office)
    const file = join(site.folder, name)
    await office.command('backup', file)
    await office.sell(1)
    await foyer.shutDown()
    expect(await needingCode(office)).toEqual([])
    office.plug.cut()

    const spare = site.add('spare')
    await spare.command('restore', file)
    await spare.switchOn()
    expect(await until('it lists its tills', () => needingCode(spare))).toEqual(['office', 'foyer'])
    const code = await spare.invite('--keeps-data')
    office.plug.mend()
    await expect(office.asAdmin(page => page.access.join({ code }))).rejects.toMatchObject({
      data: { reason: 'votes' },
    })
    await office.asAdmin(page => page.access.join({ code, evenIfSelling: true }))
    await office.asAdmin(page => page.access.startAgain())
    await expect.poll(() => lackedAt(spare, office), { timeout: 120_000 }).toEqual([])
    expect(await needingCode(spare)).toEqual(['foyer'])
  })
})
