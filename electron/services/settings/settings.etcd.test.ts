import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import { allEnglish } from '#shared/base/venue-languages'
import type { TerminalClient } from '#shared/contract/index'
import { connect } from '../../cluster/etcd/connection'
import { startApp, type TestApp } from '../../tools/testing/app'
import type { TestCluster } from '../../tools/testing/cluster'
import { quietLog as log } from '../../tools/testing/log'
import { asUpdatedVenue } from '../../tools/testing/updated-venue'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'

const admin = { username: 'ines', name: 'Ines Calder', password: 'lighthouse-7' }
const venue = {
  name: 'The Mill',
  city: 'Cork',
  postalCode: 'T12 X70A',
  address: '',
  taxNumber: 'DE 123456789',
  bankAccount: '',
  paperNote: 'Music by the water',
  accent: '',
  currency: 'EUR',
  timeZone: 'Europe/Dublin',
  businessDayStartsAt: '04:00',
}

let cluster: TestCluster
let namespace: string

beforeAll(async () => {
  cluster = await workerCluster()
})
beforeEach(() => {
  namespace = cluster.freshNamespace()
})

const start = () => startApp(cluster, { namespace })

const signedIn = async (app: TestApp): Promise<TerminalClient> => {
  const page = app.page()
  const { username, password } = admin
  await page.session.signIn({ username, password })
  return page
}

const code = (error: unknown) => (error as { code?: string }).code

describe('the venue’s settings', () => {
  it('give an empty venue a name and a time zone, once', async () => {
    await using app = await start()
    const page = app.page()
    await page.session.setUp({ ...admin, operationId: newId() })
    expect(await page.settings.read()).toMatchObject({
      selling: { holdTtlMs: 600_000, fee: null, tax: null },
    })
    expect((await page.events.choices()).venueId).toBeUndefined()
    await page.settings.setVenue({ wanted: venue })
    expect((await page.settings.read()).venue).toEqual(venue)
    await expect.poll(() => page.events.choices()).toMatchObject({ venueId: 'house', currency: 'EUR' })
    await expect.poll(() => page.system.welcome()).toMatchObject({ venueName: 'The Mill' })
    expect(await page.settings.setVenue({ wanted: venue })).toEqual(venue)
    const other = { wanted: { ...venue, name: 'The Barn' } }
    expect(await page.settings.setVenue(other).catch(code)).toBe('EDITED_MEANWHILE')
    const nowhere = { seen: venue, wanted: { ...venue, timeZone: 'Europe/Atlantis' } }
    expect(await page.settings.setVenue(nowhere).catch(code)).toBe('BAD_REQUEST')
  })

  it('refuse a postcode while an older till could print the address without it', async () => {
    const keys = connect({ endpoints: cluster.endpoints, namespace, seed: 'test', log })
    onTestFinished(() => keys.close())
    await using app = await start()
    const page = app.page()
    await asUpdatedVenue(keys, page, async () => {
      await page.session.setUp({ ...admin, operationId: newId() })
      expect(await page.settings.setVenue({ wanted: venue }).catch(code)).toBe('HOUSE_NOT_RAISED')
      await page.settings.setVenue({ wanted: { ...venue, postalCode: '' } })
    })
  })

  it('keep the free tickets of a venue with events when its accounting language changes', async () => {
    const keys = connect({ endpoints: cluster.endpoints, namespace, seed: 'test', log })
    onTestFinished(() => keys.close())
    await openSmallVenue(keys)
    await using app = await start()
    const page = app.page()
    await page.session.setUp({ ...admin, operationId: newId() })
    await page.settings.setLanguages({ seen: allEnglish, wanted: { ...allEnglish, books: 'de' } })
    await expect.poll(() => page.system.welcome()).toMatchObject({ languages: { books: 'de' } })
    expect((await page.settings.read()).selling.freeToAll).toEqual(['Carer', 'Child', 'Infant'])
  })

  it('accept only a time of day as the end of the business day, and keep it if the caller omits it', async () => {
    await using app = await start()
    const page = app.page()
    await page.session.setUp({ ...admin, operationId: newId() })
    await page.settings.setVenue({ wanted: venue })
    const endAt = (businessDayStartsAt: string) =>
      page.settings.setVenue({ seen: venue, wanted: { ...venue, businessDayStartsAt } })
    expect(await endAt('25:00').catch(code)).toBe('BAD_REQUEST')
    await endAt('06:00')
    await expect.poll(() => page.system.welcome()).toMatchObject({ businessDayStartsAt: '06:00' })
    const { businessDayStartsAt: _unknown, ...seen } = venue
    const moved = await page.settings.setVenue({ seen, wanted: { ...seen, city: 'Cobh' } })
    expect(moved).toMatchObject({ city: 'Cobh', businessDayStartsAt: '06:00' })
  })

  it('reach another till immediately, and an edit based on stale values is refused', async () => {
    await using north = await start()
    await north.page().session.setUp({ ...admin, operationId: newId() })
    await using south = await start()
    await openSmallVenue(cluster.connection(namespace))
    const page = await signedIn(north)
    const till = await signedIn(south)
    const { selling: seen } = await page.settings.read()
    const fee = { name: 'Service', perTicketMinor: 1_50, currency: 'EUR' }
    await page.settings.setSelling({ seen, wanted: { ...seen, fee, holdTtlMs: 120_000 } })
    await expect.poll(async () => (await till.system.welcome()).charges.fee).toMatchObject(fee)

    const { eventId, floor } = smallVenue
    const { ticketType } = floor
    const basket = await till.selling.hold({
      basketId: newId(),
      orderId: newId(),
      wanted: [{ pick: 'any', eventId, count: 2, ticketType, priceType: 'adult' }],
    })
    expect(basket).toMatchObject({ totalMinor: 2 * (floor.adultMinor + 1_50) })
    expect(basket.deadlineInMs).toBeLessThanOrEqual(120_000)

    const later = { seen, wanted: { ...seen, holdTtlMs: 300_000 } }
    expect(await till.settings.setSelling(later).catch(code)).toBe('EDITED_MEANWHILE')
    const tax = { name: 'VAT', basisPoints: 900 }
    expect(await till.settings.setSelling({ seen, wanted: { ...seen, tax } })).toMatchObject({
      tax,
      fee,
      holdTtlMs: 120_000,
    })
    const { rows } = await page.keyspace.query({ prefix: 'audit:' })
    const actions = rows.map(row => (row.value as { action: string }).action)
    expect(actions.filter(action => action === 'selling-set')).toHaveLength(2)
  })
})

it.each(['backups', 'summaries'] as const)('refuses a folder for %s that cannot be written', async part => {
  await using app = await start()
  const page = app.page()
  await page.session.setUp({ ...admin, operationId: newId() })
  const parent = await mkdtemp(join(tmpdir(), 'box-office-folder-'))
  onTestFinished(() => rm(parent, { recursive: true }))
  await writeFile(join(parent, 'file'), '')
  const name = (folder: string) => page[part].setFolder({ operationId: newId(), folder })

  const folder = join(parent, 'file', 'below')
  await expect(name(folder)).rejects.toMatchObject({ code: 'FOLDER_UNWRITABLE', data: { folder } })
  expect((await (await page[part].state()).next()).value).not.toHaveProperty('folder', folder)

  const missing = join(parent, 'unplugged')
  for (const folder of [join(missing, 'below'), join(missing, 'far', 'below')])
    await expect(name(folder)).rejects.toMatchObject({ code: 'FOLDER_UNWRITABLE', data: { folder, missing } })
  await name(join(parent, 'new'))
  await name(parent)
  expect(await readdir(parent)).toEqual(['file', 'new'])
})
