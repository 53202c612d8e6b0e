import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { filesUnder, sellSeat, step } from '../../../tools/testing/restored-trade'
import {
  missingAt,
  type RestoringTill,
  type RestoringVenue,
  startRestoringVenue,
  untilRecovered,
} from '../../../tools/testing/restoring-venue'
import { mailWrites } from '../../mail/outbox'

const { user, email, stamp } = keyspace

/** Writes a customer as an import does, keeping the username that she originally chose. */
async function imported({ keys }: RestoringVenue, username: string, name: string) {
  const address = `${name.split(' ')[1]?.toLowerCase()}@example.org`
  const record = user.encode({ username, name, email: address, role: 'customer', state: 'active' })
  const success = [
    put(user.key(username), record),
    put(email.key(address), email.encode({ username })),
    put(stamp.key('house'), stamp.encode({})),
  ]
  await keys.txn({ compare: [], success })
}

async function expectErased(venue: RestoringVenue, till: RestoringTill) {
  expect(Object.entries(await venue.stored()).filter(entry => /ahern/i.test(entry.join()))).toEqual([])
  await expect.poll(() => missingAt(till), untilRecovered).toMatchObject({ tills: [] })
  expect.soft(await missingAt(till)).toMatchObject({ sales: [], conflicts: [] })
  await expect.poll(() => filesUnder([till], /\.ndjson$/), untilRecovered).not.toMatch(/ahern/i)
}

it.each([
  ['chosen', 'brid2', 'brid'],
  ['generated', newId(), newId()],
])(
  'keeps a person and her duplicate with %s usernames erased, in whatever order backups are restored',
  async (_, username, into) => {
    await using venue = await startRestoringVenue()
    const till = await venue.start('north')
    const empty = await venue.backUp()
    await imported(venue, username, 'Brid Aherne')
    await imported(venue, into, 'Bríd Ahern')
    await sellSeat(till, 0, { buyer: into })
    const apart = await venue.backUp()
    await till.page.customerRecords.merge({ username, into, isConfirmed: true })
    const merged = await venue.backUp()
    await till.page.customerRecords.erase({ ...step(), username: into })
    const people = await venue.stored('user:')
    for (const backup of [merged, apart, merged, empty, apart, empty, merged]) {
      await venue.restore(backup)
      await expectErased(venue, till)
      expect(await venue.stored('user:')).toEqual(people)
      expect(JSON.stringify(await venue.stored('stamp:'))).not.toContain(into)
    }
  },
  180_000,
)

it('keeps a customer who has taken an erased person’s username', async () => {
  await using venue = await startRestoringVenue()
  const till = await venue.start('north')
  await imported(venue, 'brid', 'Bríd Ahern')
  const older = await venue.backUp()
  await till.page.customerRecords.erase({ ...step(), username: 'brid' })
  await imported(venue, 'brid', 'Bríd Walsh')
  const newer = await venue.backUp()
  for (const backup of [older, newer, older]) {
    await venue.restore(backup)
    await expectErased(venue, till)
    expect(Object.values(await venue.stored('user:brid')).join()).toContain('Walsh')
  }
}, 180_000)

it.each(['merge', 'erasure'])(
  'also erases her duplicate when the %s is recovered late',
  async late => {
    await using venue = await startRestoringVenue()
    const away = await venue.start('away')
    const [username, into] = [newId(), newId()]
    await imported(venue, username, 'Brid Aherne')
    await imported(venue, into, 'Bríd Ahern')
    const backup = await venue.backUp()
    const act = ({ page }: RestoringTill, merges: boolean) =>
      merges
        ? page.customerRecords.merge({ username, into, isConfirmed: true })
        : page.customerRecords.erase({ ...step(), username: into })
    await act(away, late === 'merge')
    await away.stop()
    await venue.replaceBy(backup)
    const south = await venue.start('south')
    await act(south, late !== 'merge')
    await venue.start('away')
    await expectErased(venue, south)
    await venue.restore(backup)
    await expectErased(venue, south)
  },
  180_000,
)

it('erases her email and its outbox entry, even if a till has moved the entry since the restore', async () => {
  await using venue = await startRestoringVenue()
  const away = await venue.start('away')
  const username = newId()
  await imported(venue, username, 'Bríd Ahern')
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
  await venue.keys.txn({ compare: [], success: mailWrites(undefined, waiting) })
  const backup = await venue.backUp()
  await away.page.customerRecords.erase({ ...step(), username })
  await away.stop()
  await venue.replaceBy(backup)
  const south = await venue.start('south')
  await venue.keys.txn({ compare: [], success: mailWrites(waiting, { ...waiting, state: 'uncertain' }) })
  await venue.start('away')
  await expect.poll(() => venue.stored('mail:'), untilRecovered).toEqual({})
  await expectErased(venue, south)
  expect(await venue.stored('outbox:')).toEqual({})
}, 180_000)

const mailTo = ({ page }: RestoringTill, orderId: string, address: string) =>
  page.mail.send({ ...step(), orderId, address })

it('recovers an email that was queued for her order after the erasure, but none from before', async () => {
  await using venue = await startRestoringVenue()
  const till = await venue.start('north')
  const username = newId()
  await imported(venue, username, 'Bríd Ahern')
  const { orderId } = await sellSeat(till, 0, { buyer: username })
  const backup = await venue.backUp()
  // A fast clock dates this email after the erasure.
  venue.moveClocks(60_000)
  await mailTo(till, orderId, 'ahern@work.example.org')
  venue.moveClocks(-60_000)
  await till.page.customerRecords.erase({ ...step(), username })
  await mailTo(till, orderId, 'friend@example.org')
  const emails = async () => ({ ...(await venue.stored('mail:')), ...(await venue.stored('outbox:')) })
  const before = await emails()
  expect(Object.keys(before)).toHaveLength(2)
  for (const _ of [1, 2]) {
    await venue.restore(backup)
    expect(await emails()).toEqual(before)
    await expectErased(venue, till)
  }
}, 180_000)

it('does not recover an email about her order from a till that missed the erasure', async () => {
  await using venue = await startRestoringVenue()
  const away = await venue.start('away')
  const username = newId()
  await imported(venue, username, 'Bríd Ahern')
  const { orderId } = await sellSeat(away, 0, { buyer: username })
  const backup = await venue.backUp()
  await mailTo(away, orderId, 'ahern@work.example.org')
  await away.stop()
  await venue.replaceBy(backup)
  const south = await venue.start('south')
  await south.page.customerRecords.erase({ ...step(), username })
  await expectErased(venue, await venue.start('away'))
}, 180_000)
