import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../../cluster/txn'
import { keyspace } from '../../../keyspace'
import { filesUnder, sellSeat, step } from '../../../testing/restored-trade'
import {
  missingAt,
  type RestoringHouse,
  type RestoringTill,
  startRestoringHouse,
  untilRecovered,
} from '../../../testing/restoring-house'
import { mailWrites } from '../../mail/outbox'

const { user, email, stamp } = keyspace

/** Writes a customer as an import does, which keeps the username that she once chose. */
async function imported({ keys }: RestoringHouse, username: string, name: string) {
  const address = `${name.split(' ')[1]?.toLowerCase()}@example.org`
  const record = user.encode({ username, name, email: address, role: 'customer', state: 'active' })
  const success = [
    put(user.key(username), record),
    put(email.key(address), email.encode({ username })),
    put(stamp.key('house'), stamp.encode({})),
  ]
  await keys.txn({ compare: [], success })
}

async function expectErased(house: RestoringHouse, till: RestoringTill) {
  expect(Object.entries(await house.stored()).filter(entry => /ahern/i.test(entry.join()))).toEqual([])
  await expect.poll(() => missingAt(till), untilRecovered).toMatchObject({ tills: [] })
  expect.soft(await missingAt(till)).toMatchObject({ sales: [], conflicts: [] })
  await expect.poll(() => filesUnder([till], /\.ndjson$/), untilRecovered).not.toMatch(/ahern/i)
}

it.each([
  ['chosen', 'brid2', 'brid'],
  ['generated', newId(), newId()],
])(
  'keeps a person and her double with %s usernames erased, whichever backup follows which',
  async (_, username, into) => {
    await using house = await startRestoringHouse()
    const till = await house.start('north')
    const empty = await house.backUp()
    await imported(house, username, 'Brid Aherne')
    await imported(house, into, 'Bríd Ahern')
    await sellSeat(till, 0, { buyer: into })
    const apart = await house.backUp()
    await till.page.customerRecords.merge({ username, into, isConfirmed: true })
    const merged = await house.backUp()
    await till.page.customerRecords.erase({ ...step(), username: into })
    const people = await house.stored('user:')
    for (const backup of [merged, apart, merged, empty, apart, empty, merged]) {
      await house.restore(backup)
      await expectErased(house, till)
      expect(await house.stored('user:')).toEqual(people)
      expect(JSON.stringify(await house.stored('stamp:'))).not.toContain(into)
    }
  },
  180_000,
)

it('keeps somebody who has taken an erased person’s username', async () => {
  await using house = await startRestoringHouse()
  const till = await house.start('north')
  await imported(house, 'brid', 'Bríd Ahern')
  const older = await house.backUp()
  await till.page.customerRecords.erase({ ...step(), username: 'brid' })
  await imported(house, 'brid', 'Bríd Walsh')
  const newer = await house.backUp()
  for (const backup of [older, newer, older]) {
    await house.restore(backup)
    await expectErased(house, till)
    expect(Object.values(await house.stored('user:brid')).join()).toContain('Walsh')
  }
}, 180_000)

it.each(['merge', 'erasure'])(
  'erases her double too when the %s comes back late',
  async late => {
    await using house = await startRestoringHouse()
    const away = await house.start('away')
    const [username, into] = [newId(), newId()]
    await imported(house, username, 'Brid Aherne')
    await imported(house, into, 'Bríd Ahern')
    const backup = await house.backUp()
    const act = ({ page }: RestoringTill, merges: boolean) =>
      merges
        ? page.customerRecords.merge({ username, into, isConfirmed: true })
        : page.customerRecords.erase({ ...step(), username: into })
    await act(away, late === 'merge')
    await away.stop()
    await house.replaceBy(backup)
    const south = await house.start('south')
    await act(south, late !== 'merge')
    await house.start('away')
    await expectErased(house, south)
    await house.restore(backup)
    await expectErased(house, south)
  },
  180_000,
)

it('erases her e-mail with its entry in the outbox, although a till has moved that since the restore', async () => {
  await using house = await startRestoringHouse()
  const away = await house.start('away')
  const username = newId()
  await imported(house, username, 'Bríd Ahern')
  const at = new Date().toISOString()
  const dueAt = new Date(Date.now() + 86_400_000).toISOString()
  const message = {
    about: username,
    mailId: newId(),
    kind: 'news',
    data: {},
    queuedAt: at,
    changedAt: at,
    dueAt,
  }
  const waiting = { ...message, state: 'waiting', tries: 0 } as const
  await house.keys.txn({ compare: [], success: mailWrites(undefined, waiting) })
  const backup = await house.backUp()
  await away.page.customerRecords.erase({ ...step(), username })
  await away.stop()
  await house.replaceBy(backup)
  const south = await house.start('south')
  await house.keys.txn({ compare: [], success: mailWrites(waiting, { ...waiting, state: 'uncertain' }) })
  await house.start('away')
  await expect.poll(() => house.stored('mail:'), untilRecovered).toEqual({})
  await expectErased(house, south)
  expect(await house.stored('outbox:')).toEqual({})
}, 180_000)
