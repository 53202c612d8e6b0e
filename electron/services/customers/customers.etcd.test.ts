import { beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { buyingAt, newCustomerAt } from '../../tools/testing/buying'
import type { TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import type { Customers } from './service'

const venue = venueForEachTest()
const by = { username: 'mira' }
let till: TestTerminal
let customers: Customers

beforeEach(async () => {
  till = await venue.start()
  customers = till.customers
})

const namesFor = async (text: string) =>
  (await customers.list({ text, limit: 10 })).customers.map(({ name }) => name)

it('carries history, search and favourites through a merge, but not the password, and restores them on undo', async () => {
  const zoe = await newCustomerAt(till, { name: 'Zoë Quist' })
  const account = { username: newId(), name: 'Z. Quist', email: 'zq@example.org', phone: '087 550 4321' }
  const double = (await customers.register(by, { ...account, password: 'a long secret' })).username
  const { sell } = buyingAt(till)
  const [first, second] = [await sell(1, zoe), await sell(2, double)]
  await customers.setFavourite(double, smallVenue.eventId, true)
  const numbers = async (username: string) =>
    (await customers.purchases(username)).map(({ number }) => number).sort()

  await customers.merge(by, { username: double, into: zoe, isConfirmed: true })
  await customers.merge(by, { username: zoe, into: double })
  expect(await numbers(zoe)).toEqual([first.number, second.number])
  expect(await customers.favourites(zoe)).toEqual([smallVenue.eventId])
  expect((await customers.named([double])).get(double)?.username).toBe(zoe)
  const signIn = () => customers.checkPassword('ZQ@example.org', 'a long secret')
  await expect(signIn()).rejects.toMatchObject({ code: 'ACCOUNT_MERGED' })
  expect((await customers.read({ username: zoe })).maySignIn).toBe(false)
  await customers.setPassword(by, { username: zoe, password: 'her own secret' })
  await expect.poll(() => namesFor('5504321')).toEqual(['Zoë Quist'])
  expect(await namesFor('')).toEqual(['Zoë Quist'])

  await customers.split(by, { username: double })
  expect(await numbers(zoe)).toEqual([first.number])
  expect((await signIn()).username).toBe(double)
  expect(await customers.profile(double)).toEqual({ ...account, createdAt: expect.any(String) })
  await expect.poll(() => namesFor('quist')).toEqual(['Zoë Quist', 'Z. Quist'])
})

it('copies missing details and newer consents to the kept record until the merge is undone', async () => {
  const phone = '087 550 4321'
  const old = await newCustomerAt(till, { name: 'Z. Quist', phone })
  const zoe = await newCustomerAt(till, { name: 'Zoë Quist', phone })
  const wanted = { address: '1 Quay', accessNeeds: 'Aisle seat', notes: 'Old' }
  await customers.change(by, { username: old, wanted })
  await customers.change(by, { username: zoe, wanted: { notes: 'New' } })
  for (const [username, purpose, isGiven] of [
    [zoe, 'post', true],
    [old, 'telephone', true],
    [old, 'newsletter', true],
    [old, 'post', false],
    [zoe, 'telephone', false],
  ] as const)
    await customers.setConsent(by, { username, purpose, isGiven, source: 'counter' })
  const before = await customers.profile(zoe)

  await customers.merge(by, { username: old, into: zoe })
  expect(await customers.profile(zoe)).toMatchObject({
    ...wanted,
    notes: 'New',
    consents: { newsletter: { isGiven: true }, post: { isGiven: false }, telephone: { isGiven: false } },
  })
  await customers.change(by, { username: zoe, wanted: { address: '2 Hill' } })
  await customers.split(by, { username: old })
  expect(await customers.profile(zoe)).toEqual({ ...before, address: '2 Hill' })
  expect(await customers.profile(old)).toMatchObject(wanted)
})

it('passes phone number and household through two merges, and reverts both when the first is undone', async () => {
  const old = await newCustomerAt(till, { name: 'Z. Quist', phone: '087 550 4321' })
  const named = (name: string) => newCustomerAt(till, { name })
  const [between, zoe, ben, cai] = await Promise.all([named('Zoe'), named('Zoë'), named('Ben'), named('Cai')])
  const seen = async (username: string) => {
    const { person, household } = await customers.read({ username })
    return [person.phone, ...household.map(({ name }) => name)].filter(Boolean)
  }
  await customers.joinHousehold(by, { username: old, with: ben })
  await customers.merge(by, { username: old, into: between })
  await customers.merge(by, { username: between, into: zoe })
  await customers.joinHousehold(by, { username: zoe, with: cai })
  expect(await seen(zoe)).toEqual(['087 550 4321', 'Ben', 'Cai'])
  expect(await seen(ben)).toContain('Cai')
  await customers.split(by, { username: old })
  expect(await seen(zoe)).toEqual([])
})

it('gives a registered account access to a customer’s orders only while a confirmed merge is in place', async () => {
  const zoe = await newCustomerAt(till, { name: 'Zoë Quist' })
  await buyingAt(till).sell(1, zoe)
  const login = 'anybody@example.org'
  const account = newId()
  await customers.register(by, {
    username: account,
    name: 'Zoë Quist',
    email: login,
    password: 'a long secret',
  })
  const offered = async () =>
    (await customers.likelyDoubles({ name: 'Zoe Quist', email: login, phone: '' })).customers
  await expect.poll(offered).toMatchObject([{ hasPassword: true }, { username: zoe }])

  for (const [username, into] of [
    [zoe, account],
    [account, zoe],
  ] as const)
    await expect(customers.merge(by, { username, into })).rejects.toMatchObject({
      code: 'MERGE_UNCONFIRMED',
      data: { login, isKept: into === account },
    })
  expect(await customers.orders(account)).toHaveLength(0)
  await customers.merge(by, { username: zoe, into: account, isConfirmed: true })
  expect(await customers.orders(account)).toHaveLength(1)
  await customers.split(by, { username: zoe })
  expect(await customers.orders(account)).toHaveLength(0)
})

it('suggests duplicates with the same address or number first, then those with a similar name', async () => {
  await newCustomerAt(till, { name: 'Jürgen Müller' })
  await newCustomerAt(till, { name: 'Anna Müller' })
  await newCustomerAt(till, { name: 'Chor der Stadt', phone: '+49 30 12345678' })
  const { customers: found } = await customers.likelyDoubles({
    name: 'mueller jurgen',
    email: '',
    phone: '030/12345678',
  })
  expect(found.map(({ name }) => name)).toEqual(['Chor der Stadt', 'Jürgen Müller'])
})

it('stores text in five scripts, including markup and formulae, exactly as typed', async () => {
  const name = '=1+1 <b>Ωμέγα</b> Жанна 王 ليلى אבי'
  const username = await newCustomerAt(till, { name })
  const notes = '<script>alert(1)</script>\n@SUM(A1) "नमस्ते"'
  await customers.change(by, { username, wanted: { notes } })
  expect((await customers.exportOf(by, { username })).records).toMatchObject([{ name, notes }])
  for (const typed of ['ωμεγα', 'жанна', '王', 'ليلى', 'אבי']) expect(await namesFor(typed)).toEqual([name])
})

it('keeps both of two edits to different fields, and refuses the second edit of one field', async () => {
  const username = await newCustomerAt(till, { name: 'Zoë Quist' })
  const seen = { notes: '', accessNeeds: '' }
  await customers.change(by, { username, seen, wanted: { notes: 'Aisle', accessNeeds: '' } })
  await customers.change(by, { username, seen, wanted: { notes: '', accessNeeds: 'Hearing loop' } })
  await expect(customers.change(by, { username, seen, wanted: { notes: 'Front' } })).rejects.toMatchObject({
    code: 'EDITED_MEANWHILE',
  })
  expect(await customers.profile(username)).toMatchObject({ notes: 'Aisle', accessNeeds: 'Hearing loop' })
})

it('releases a changed email address, and reveals nothing about its new owner to a customer', async () => {
  const username = await newCustomerAt(till, { name: 'Zoë Quist', email: 'old@example.org' })
  await customers.change(by, { username, wanted: { email: 'new@example.org' } })
  const register = (email: string) =>
    customers.register(by, { username: newId(), name: 'Ada', email, password: 'a long secret' })
  await expect(register('NEW@example.org')).rejects.toHaveProperty('data', { email: 'NEW@example.org' })
  await expect.poll(() => namesFor('new@')).toEqual(['Zoë Quist'])
  await register('old@example.org')
  await expect(customers.checkPassword('old@example.org', 'a wrong one')).rejects.toMatchObject({
    code: 'SIGN_IN_FAILED',
  })
})

it('keeps the date and source of a consent until the answer changes', async () => {
  const request = { username: await newCustomerAt(till, { name: 'Zoë Quist' }), purpose: 'post' } as const
  const { consents } = await customers.setConsent(by, { ...request, isGiven: true, source: 'letter' })
  expect(consents).toEqual({ post: { isGiven: true, source: 'letter', at: expect.any(String) } })
  expect((await customers.setConsent(by, { ...request, isGiven: true, source: 'counter' })).consents).toEqual(
    consents,
  )
  const taken = await customers.setConsent(by, { ...request, isGiven: false, source: 'telephone' })
  expect(taken.consents?.post).toMatchObject({ isGiven: false, source: 'telephone' })
})

it('keeps all linked customers in one household, except those who left or were erased', async () => {
  const [ann = '', bob = '', cy = '', di = ''] = await Promise.all(
    ['Ann', 'Bob', 'Cy', 'Di'].map(name => newCustomerAt(till, { name })),
  )
  for (const [username, other] of [
    [ann, bob],
    [cy, di],
    [bob, cy],
  ] as const)
    await customers.joinHousehold(by, { username, with: other })
  const others = async () =>
    (await customers.read({ username: ann })).household.map(({ name }) => name).sort()
  expect(await others()).toEqual(['Bob', 'Cy', 'Di'])
  await customers.leaveHousehold(by, { username: bob })
  await customers.erase(by, { username: cy, operationId: newId() })
  expect(await others()).toEqual(['Di'])
})

it('does not treat a staff member as a customer', async () => {
  const value = JSON.stringify({ v: 1, username: 'nora', name: 'Nora', role: 'admin', state: 'active' })
  await venue.keys.txn({ compare: [], success: [{ op: 'put', key: 'user:nora', value }] })
  for (const asked of [
    () => customers.read({ username: 'nora' }),
    () => customers.setPassword(by, { username: 'nora', password: 'a long secret' }),
    () => customers.erase(by, { username: 'nora', operationId: newId() }),
  ])
    await expect(asked()).rejects.toMatchObject({ code: 'NOT_FOUND' })
})
