import { isDefinedError, safe } from '@orpc/client'
import { isContractProcedure } from '@orpc/contract'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { contract, type TerminalClient } from '#shared/contract/index'
import type { ProcedureMeta } from '#shared/contract/procedure'
import { mayCall } from '#shared/users/roles'
import { startApp, type TestApp } from '../../tools/testing/app'
import { workerCluster } from '../../tools/testing/worker-cluster'

const admin = { username: 'ines', name: 'Ines Calder', password: 'lighthouse-7' }
const password = 'correct horse'
const setUpId = newId()

let running: TestApp
const pages = new Map<string, TerminalClient>()

beforeAll(async () => {
  const cluster = await workerCluster()
  running = await startApp(cluster, { namespace: cluster.freshNamespace() })
  const chief = running.page()
  await chief.session.setUp({ ...admin, operationId: setUpId })
  pages.set('admin', chief)
  for (const role of ['customer', 'cashier', 'manager'] as const) {
    await chief.users.create({ operationId: newId(), username: role, name: role, role, password })
    const page = running.page()
    await page.session.signIn({ username: role, password })
    pages.set(role, page)
  }
  pages.set('nobody', running.page())
})

afterAll(() => running[Symbol.asyncDispose]())

const callers = ['nobody', 'customer', 'cashier', 'manager'] as const

/** Every procedure, paired with each caller who is not allowed to call it. */
const forbidden = Object.entries(contract).flatMap(([domain, routes]) =>
  Object.entries(routes).flatMap(([name, procedure]) => {
    if (!isContractProcedure(procedure)) throw new Error(`${domain}.${name} is no procedure`)
    const { needs } = procedure['~orpc'].meta as ProcedureMeta
    return callers
      .filter(who => !mayCall(needs, who === 'nobody' ? undefined : who))
      .map(who => ({ path: `${domain}.${name}`, domain, name, who }))
  }),
)

const call = (page: TerminalClient | undefined, domain: string, name: string): Promise<unknown> => {
  const routes = page?.[domain as keyof TerminalClient] as Record<
    string,
    (input: unknown) => Promise<unknown>
  >
  return routes[name]?.(undefined) ?? Promise.reject(new Error('no such procedure'))
}

it.each(forbidden)('$path refuses $who before any other check', async ({ domain, name, who }) => {
  const [error] = await safe(call(pages.get(who), domain, name))
  expect(error).toMatchObject({ code: who === 'nobody' ? 'NOT_SIGNED_IN' : 'FORBIDDEN' })
})

it('declares the allowed callers of every procedure that changes data', () => {
  expect(forbidden.length).toBeGreaterThan(30)
})

it('allows anonymous access only to the programme, till status, sign-in, the door, and a venue with no users or no cluster', () => {
  const guarded = new Set(forbidden.map(({ path }) => path))
  const open = Object.entries(contract).flatMap(([domain, routes]) => {
    const names = Object.keys(routes).filter(name => !guarded.has(`${domain}.${name}`))
    return names.length > 0 ? [[domain, names.join(' ')]] : []
  })
  expect(Object.fromEntries(open)).toEqual({
    events: 'programme',
    door: 'state scan find admit takeBack notice open close setPhones',
    system: 'welcome status stayOpen end',
    session: 'signIn resume standing setUp setUpDemo',
    training: 'testBackup join leave',
    access: 'state test save join forget findInviter startAgain',
    rescue: 'nodes backups startAgain beginAnew rebuild decrypt preview restore progress',
    standstill: 'topology sellHere lookAt unlock takeOver chooseCluster packs pack',
  })
})

it.each([
  ['nobody', 'NOT_SIGNED_IN'],
  ['customer', 'FORBIDDEN'],
])('does not show %s the connection details or backups of a running cluster', async (who, code) => {
  await expect(call(pages.get(who), 'access', 'state')).rejects.toMatchObject({ code })
  const rescue = pages.get(who)?.rescue
  const chosen = { folder: '/mnt/backups', name: 'house.db' }
  await expect(rescue?.backups({})).rejects.toMatchObject({ code })
  await expect(rescue?.preview(chosen)).rejects.toMatchObject({ code })
  await expect(rescue?.decrypt({ ...chosen, key: '' })).rejects.toMatchObject({ code })
  await expect(pages.get(who)?.standstill.takeOver()).rejects.toMatchObject({ code: 'NOT_SIGNED_IN' })
  await expect(pages.get(who)?.training.testBackup(chosen)).rejects.toMatchObject({ code })
  await expect(rescue?.restore(chosen)).rejects.toMatchObject({ code })
  await expect(rescue?.progress({ restoreId: 'none' })).rejects.toMatchObject({ code: 'NOT_FOUND' })
})

it('lets only a manager settle a payment as supervisor', async () => {
  const step = { orderId: 'none', operationId: 'none', paymentId: 'none', outcome: 'charged' as const }
  const word = { ...step, by: 'supervisor' as const, reason: 'On the bank’s statement' }
  const say = async (who: string, said: typeof word | (typeof step & { by: 'device' })) => {
    const [error] = await safe(pages.get(who)?.orders.settlePayment(said) ?? Promise.reject(new Error()))
    return isDefinedError(error) && error.code
  }
  expect(await say('cashier', word)).toBe('FORBIDDEN')
  expect(await say('cashier', { ...step, by: 'device' })).toBe('NOT_FOUND')
  expect(await say('manager', word)).toBe('NOT_FOUND')
  expect(await say('manager', { ...word, reason: ' ' })).toBe('BAD_REQUEST')
})

describe('supervisor approval', () => {
  const code = (error: unknown) => (error as { code?: string } | null)?.code
  const step = { operationId: 'none', basketId: 'b1', places: [{ eventId: 'e', areaId: 'a', slot: 0 }] }
  const comp = { ...step, priceMinor: 0, reason: 'Press' }

  it('is required for a cashier’s price change, covers only that basket, and is implicit for a manager', async () => {
    const [cashier, manager] = [pages.get('cashier'), pages.get('manager')]
    if (!cashier || !manager) throw new Error('nobody is signed in')
    expect(code((await safe(cashier.selling.reprice(comp)))[0])).toBe('APPROVAL_NEEDED')
    expect(code((await safe(manager.selling.reprice(comp)))[0])).toBe('HOLD_EXPIRED')

    expect(await cashier.approvals.approvers()).toEqual([])
    await manager.approvals.setPin({ operationId: newId(), password, pin: '4711' })
    await expect.poll(() => cashier.approvals.approvers()).toMatchObject([{ username: 'manager' }])
    const ask = { username: 'manager', for: 'price-changed' as const, about: 'b1' }
    const [wrong] = await safe(cashier.approvals.give({ ...ask, pin: '0000' }))
    expect(wrong).toMatchObject({ code: 'PIN_WRONG', data: { left: 4 } })
    const { approval } = await cashier.approvals.give({ ...ask, pin: '4711' })
    expect(code((await safe(cashier.selling.reprice({ ...comp, approval })))[0])).toBe('HOLD_EXPIRED')
    const other = { ...comp, basketId: 'b2', approval }
    expect(code((await safe(cashier.selling.reprice(other)))[0])).toBe('APPROVAL_NEEDED')
    const second = { ...comp, operationId: 'another-step', approval }
    expect(code((await safe(cashier.selling.reprice(second)))[0])).toBe('APPROVAL_NEEDED')
  })
})

describe('creating users', () => {
  it('is idempotent, because the response may have been lost', async () => {
    const chief = pages.get('admin')
    const asked = { username: 'noor', name: 'Noor', role: 'cashier' as const, password }
    const step = { ...asked, operationId: newId() }
    const made = await chief?.users.create(step)
    expect(await chief?.users.create(step)).toEqual(made)
    const [taken] = await safe(chief?.users.create({ ...asked, operationId: newId() }) ?? Promise.reject())
    expect(taken).toMatchObject({ code: 'USERNAME_TAKEN' })
  })

  it('signs in the first admin on a retry, but not a caller who has only the operation id', async () => {
    const step = { ...admin, operationId: setUpId }
    expect(await running.page().session.setUp(step)).toMatchObject({ user: { username: 'ines' } })
    const [error] = await safe(running.page().session.setUp({ ...step, password: 'another one' }))
    expect(error).toMatchObject({ code: 'SIGN_IN_FAILED' })
  })
})

describe('signing in', () => {
  it('sets up the first admin once', async () => {
    const [error] = await safe(
      running.page().session.setUp({ ...admin, operationId: newId(), username: 'second' }),
    )
    expect(isDefinedError(error) && error.code).toBe('ALREADY_SET_UP')
  })

  it('does not reveal whether the name or the password was wrong, and throttles guessing', async () => {
    const page = running.page()
    const codes: unknown[] = []
    for (let guess = 0; guess < 7; guess++) {
      const [error] = await safe(page.session.signIn({ username: 'cashier', password: `guess ${guess}` }))
      codes.push(isDefinedError(error) ? error.code : error)
    }
    expect(codes.slice(0, 5)).toEqual(Array(5).fill('SIGN_IN_FAILED'))
    expect(codes[6]).toBe('SIGN_IN_PAUSED')
    const [unknown] = await safe(page.session.signIn({ username: 'nobody-here', password }))
    expect(isDefinedError(unknown) && unknown.code).toBe('SIGN_IN_FAILED')
  })

  it('row 3: a user signs in, and the session survives a dropped connection until they sign out', async () => {
    const { token } = await running.page().session.signIn({ username: 'manager', password })
    const reconnected = running.page()
    expect((await reconnected.session.resume({ token })).user.role).toBe('manager')
    await reconnected.session.signOut()
    const [error] = await safe(running.page().session.resume({ token }))
    expect(isDefinedError(error) && error.code).toBe('NOT_SIGNED_IN')
  })

  it('never sends a hash to a client', async () => {
    const answers = [
      await pages.get('admin')?.users.list(),
      await pages.get('admin')?.keyspace.query({ prefix: 'user:' }),
    ]
    const text = JSON.stringify(answers)
    expect(text).toContain('Ines Calder')
    expect(text).not.toContain('$argon2id$')
  })
})
