import { safe } from '@orpc/client'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { StaffRecord } from '#shared/users/contract'
import type { SessionStatus } from '#shared/users/session-contract'
import { type AuditRecord, keyspace } from '../../data/keyspace'
import { startApp, type TestApp } from '../../tools/testing/app'
import type { TestCluster } from '../../tools/testing/cluster'
import { promisedMs } from '../../tools/testing/patience'
import { workerCluster } from '../../tools/testing/worker-cluster'

const password = 'correct horse'
const ines: StaffRecord = { name: 'Ines Calder', role: 'admin', state: 'active' }
const jonas: StaffRecord = { name: 'Jonas Weber', role: 'admin', state: 'active' }
const mira: StaffRecord = { name: 'Mira Okafor', role: 'cashier', state: 'active' }

let cluster: TestCluster
let namespace: string
/** Two tills of one venue. */
let north: TestApp
let south: TestApp
let admin: TerminalClient

beforeAll(async () => {
  cluster = await workerCluster()
  namespace = cluster.freshNamespace()
  ;[north, south] = await Promise.all([startApp(cluster, { namespace }), startApp(cluster, { namespace })])
  admin = north.page()
  await admin.session.setUp({ operationId: newId(), username: 'ines', name: ines.name, password })
})
afterAll(async () => {
  await Promise.all([north[Symbol.asyncDispose](), south[Symbol.asyncDispose]()])
})

/** Each test gets its own cashier. */
let username: string
let people = 0
beforeEach(async () => {
  username = `mira ${++people}`
  await admin.users.create({ operationId: newId(), username, name: mira.name, role: 'cashier', password })
})

async function signedIn(till: TestApp, name: string, secret = password): Promise<TerminalClient> {
  const page = till.page()
  await page.session.signIn({ username: name, password: secret })
  return page
}

const change = (by: TerminalClient, who: string, seen: StaffRecord, wanted: Partial<StaffRecord>) =>
  by.users.change({ operationId: newId(), username: who, seen, wanted: { ...seen, ...wanted } })

/** The call's refusal code, or undefined if the call succeeds. */
async function refusal(asked: Promise<unknown>): Promise<string | undefined> {
  const [error] = await safe(asked)
  return (error as { code?: string } | null)?.code
}

/** Collects a page's session states until the session ends or `isEnough` returns true. */
async function told(page: TerminalClient, isEnough = (_: SessionStatus) => false): Promise<SessionStatus[]> {
  const states: SessionStatus[] = []
  for await (const state of await page.session.standing()) {
    states.push(state)
    if (state.is === 'over' || isEnough(state)) break
  }
  return states
}

async function records(subject: string): Promise<AuditRecord[]> {
  const { kvs } = await cluster.connection(namespace).range('audit:', 'audit;')
  return kvs
    .map(kv => keyspace.audit.read(kv))
    .filter(record => record.subject === keyspace.user.key(subject))
}

describe('a disabled user', () => {
  it('is notified within two seconds at every till where they are signed in, and cannot sign in anywhere', async () => {
    const pages = await Promise.all([signedIn(north, username), signedIn(south, username)])
    const ends = pages.map(page => told(page))
    const asked = performance.now()
    await change(admin, username, mira, { state: 'disabled' })
    for (const states of await Promise.all(ends))
      expect(states.at(-1)).toEqual({ is: 'over', why: 'disabled' })
    expect(performance.now() - asked).toBeLessThan(promisedMs(2_000))
    for (const page of pages) expect(await refusal(page.approvals.approvers())).toBe('NOT_SIGNED_IN')

    for (const till of [north, south]) {
      expect(await refusal(signedIn(till, username))).toBe('ACCOUNT_DISABLED')
      // A wrong password does not reveal that the account exists.
      expect(await refusal(signedIn(till, username, 'a guess'))).toBe('SIGN_IN_FAILED')
    }
  })

  it('can be re-enabled, and must then sign in again', async () => {
    const before = await signedIn(south, username)
    const end = told(before)
    await change(admin, username, mira, { state: 'disabled' })
    await end
    await change(admin, username, { ...mira, state: 'disabled' }, { state: 'active' })
    await signedIn(south, username)
    expect(await refusal(before.approvals.approvers())).toBe('NOT_SIGNED_IN')
  })
})

describe('a role', () => {
  it('row 5: a role change applies at every till, ending and refusing anything that is no longer allowed', async () => {
    await change(admin, username, mira, { role: 'admin' })
    const page = await signedIn(south, username)
    const unreadable = (await page.keyspace.unreadable({}))[Symbol.asyncIterator]()
    await unreadable.next()
    const cashierAgain = told(page, state => state.is === 'open' && state.user.role === 'cashier')
    await change(admin, username, { ...mira, role: 'admin' }, { role: 'cashier' })
    expect((await cashierAgain).at(-1)).toMatchObject({ is: 'open', user: { role: 'cashier' } })
    expect(await refusal(page.users.list())).toBe('FORBIDDEN')
    const next = unreadable.next()
    await cluster.connection(namespace).txn({
      compare: [],
      success: [{ op: 'put', key: 'ticket:e1:broken', value: 'not JSON' }],
    })
    expect(await next).toMatchObject({ done: true })
  })

  it('cannot be changed by its holder, so that the last admin remains', async () => {
    for (const wanted of [{ role: 'cashier' }, { state: 'disabled' }] as const)
      expect(await refusal(change(admin, 'ines', ines, wanted))).toBe('OWN_ACCOUNT')
    expect(await change(admin, 'ines', ines, { name: 'Inés Calder' })).toMatchObject({ name: 'Inés Calder' })
    await change(admin, 'ines', { ...ines, name: 'Inés Calder' }, { name: ines.name })
  })

  it('is removed from only one of two admins who concurrently disable or demote each other at two tills', async () => {
    await admin.users.create({
      operationId: newId(),
      username: 'jonas',
      name: jonas.name,
      role: 'admin',
      password,
    })
    const sides = [
      { username: 'ines', record: ines, till: north },
      { username: 'jonas', record: jonas, till: south },
    ] as const
    const [one, other] = sides
    for (let round = 0; round < 20; round++) {
      const wanted = round % 2 === 0 ? ({ state: 'disabled' } as const) : ({ role: 'cashier' } as const)
      const pages = await Promise.all(sides.map(side => signedIn(side.till, side.username)))
      const [first, second] = pages
      if (!first || !second) throw new Error('two are signed in')
      const answers = await Promise.all([
        refusal(change(first, other.username, other.record, wanted)),
        refusal(change(second, one.username, one.record, wanted)),
      ])
      const winner = answers.indexOf(undefined)
      const loser = 1 - winner
      expect(answers.filter(code => code === undefined)).toHaveLength(1)
      // The losing call is refused by the cluster, unless the loser's own till refuses it first.
      expect(['ACCOUNT_DISABLED', 'FORBIDDEN', 'NOT_SIGNED_IN']).toContain(answers[loser])
      const lost = sides[loser]
      const won = pages[winner]
      if (!lost || !won) throw new Error('one of the two has won')
      await change(won, lost.username, { ...lost.record, ...wanted }, lost.record)
    }
    admin = await signedIn(north, 'ines')
    await change(admin, 'jonas', jonas, { state: 'disabled' })
  }, 60_000)
})

describe('a change', () => {
  it('is idempotent, and the audit trail records who changed what', async () => {
    const step = { operationId: newId(), username, seen: mira, wanted: { ...mira, role: 'manager' as const } }
    await admin.users.change(step)
    // The change has since been reverted, so the late duplicate has no effect.
    await change(admin, username, step.wanted, { role: 'cashier' })
    expect(await admin.users.change(step)).toMatchObject({ role: 'cashier' })
    const trail = (await records(username)).map(({ actor, action, detail }) => ({ actor, action, detail }))
    expect(trail).toMatchObject([
      { actor: 'ines', action: 'user-created' },
      {
        actor: 'ines',
        action: 'user-changed',
        detail: { from: { role: 'cashier' }, to: { role: 'manager' }, newPassword: false },
      },
      {
        actor: 'ines',
        action: 'user-changed',
        detail: { from: { role: 'manager' }, to: { role: 'cashier' } },
      },
    ])
    expect(JSON.stringify(trail)).not.toMatch(/argon2|Okafor/)
  })

  it('preserves another user’s concurrent change, and is refused if it would overwrite it', async () => {
    await change(admin, username, mira, { name: 'Mira Okafor-Lynch' })
    expect(await change(admin, username, mira, { role: 'manager' })).toMatchObject({
      name: 'Mira Okafor-Lynch',
      role: 'manager',
    })
    expect(await refusal(change(admin, username, mira, { name: 'M. Okafor' }))).toBe('EDITED_MEANWHILE')
  })

  it('applies to any existing member of staff, however unusual the username', async () => {
    expect(await refusal(change(admin, 'nobody', mira, { role: 'manager' }))).toBe('NOT_FOUND')
    const odd = { operationId: newId(), name: '‮Zoë: 🎭 %2F', role: 'cashier' as const, password }
    for (const name of ['user:ines', 'ines ', '%69nes', 'נועה/🎭', '../ines']) {
      await admin.users.create({ ...odd, operationId: newId(), username: name })
      const seen = { name: odd.name, role: odd.role, state: 'active' as const }
      expect(await change(admin, name, seen, { state: 'disabled' })).toMatchObject({ username: name })
      expect(await refusal(signedIn(south, name))).toBe('ACCOUNT_DISABLED')
    }
    // A lone surrogate is not a valid character.
    expect(await refusal(signedIn(south, '\ud83c'))).toBe('BAD_REQUEST')
    await signedIn(south, 'ines')
  })
})

describe('a password', () => {
  it('is changed by its owner using the current password, which ends all their other sessions', async () => {
    const [here, there] = await Promise.all([signedIn(north, username), signedIn(south, username)])
    const next = '  four words, and spaces  '
    const step = { operationId: newId(), present: password, password: next }
    expect(await refusal(here.session.changePassword({ ...step, present: 'a guess' }))).toBe('PASSWORD_WRONG')
    expect(await refusal(here.session.changePassword({ ...step, password: '' }))).toBe('BAD_REQUEST')
    const end = told(there)
    await here.session.changePassword(step)
    // The page retries, as it would after a lost response.
    await here.session.changePassword(step)
    expect((await end).at(-1)).toEqual({ is: 'over', why: 'password-changed' })
    await here.approvals.approvers()
    expect(await refusal(signedIn(south, username))).toBe('SIGN_IN_FAILED')
    expect(await refusal(signedIn(south, username, next.trim()))).toBe('SIGN_IN_FAILED')
    await signedIn(south, username, next)
    expect((await records(username)).map(({ action }) => action)).toEqual([
      'user-created',
      'password-changed',
    ])
  })

  it('is reset by an admin, which ends all sessions that used the old one', async () => {
    const end = told(await signedIn(south, username))
    const step = { operationId: newId(), username, seen: mira, wanted: mira, password: 'another one' }
    await admin.users.change(step)
    expect((await end).at(-1)).toEqual({ is: 'over', why: 'password-changed' })
    await signedIn(south, username, 'another one')
    expect(await refusal(admin.users.change({ ...step, username: 'ines', seen: ines, wanted: ines }))).toBe(
      'OWN_ACCOUNT',
    )
  })
})

describe('a PIN', () => {
  it('is set with the user’s password or by an admin for another user, and is invalid for a disabled user', async () => {
    await change(admin, username, mira, { role: 'manager' })
    const manager = { ...mira, role: 'manager' as const }
    const own = await signedIn(south, username)
    const give = (pin: string) => admin.approvals.give({ username, pin, for: 'comp', about: 'b1' })

    const step = { operationId: newId(), password, pin: '4711' }
    expect(await refusal(own.approvals.setPin({ ...step, password: 'a guess' }))).toBe('PASSWORD_WRONG')
    for (const pin of ['471', '47 11', 'abcd', ''])
      expect(await refusal(own.approvals.setPin({ ...step, pin }))).toBe('BAD_REQUEST')
    await own.approvals.setPin(step)
    await give('4711')
    await admin.users.setPin({ operationId: newId(), username, pin: '123456' })
    expect(await refusal(give('4711'))).toBe('PIN_WRONG')
    await give('123456')
    expect(await refusal(admin.users.setPin({ operationId: newId(), username: 'ines', pin: '4711' }))).toBe(
      'OWN_ACCOUNT',
    )

    await change(admin, username, manager, { state: 'disabled' })
    expect(await refusal(give('123456'))).toBe('FORBIDDEN')
    // The list comes from the replica, which receives the change a moment later.
    await expect
      .poll(async () => (await admin.approvals.approvers()).map(one => one.username))
      .not.toContain(username)
  })
})
