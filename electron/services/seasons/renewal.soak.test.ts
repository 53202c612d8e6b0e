import { loadavg } from 'node:os'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { allUnder } from '../../cluster/etcd/all-under'
import { keyspace } from '../../data/keyspace'
import { startFoyer } from '../../tools/testing/foyer'
import { account } from '../../tools/testing/mail-server'
import { startProvider } from '../../tools/testing/mail-server/provider'
import { datesOf, openDates, openPackage } from '../../tools/testing/season-venue'

const subscribers = 400
const [old, next] = [datesOf('old', 6), datesOf('next', 6)]

it('renews 400 subscriptions of six dates into their own seats, and prints how long that took', async () => {
  using provider = await startProvider()
  await using foyer = await startFoyer(keys => openDates(keys, [...old, ...next], 25, 20))
  const { staff } = foyer
  const last = await openPackage(staff, 'old', old)
  for (let slot = 0; slot < subscribers; slot++) {
    const buyer = `guest-${slot}`
    await staff.customers.create({ username: buyer, name: `Guest ${slot}`, email: `${buyer}@example.test` })
    await last.sell(last.requestOf(slot), { buyer })
  }
  await openPackage(staff, 'next', next, { follows: 'old' })
  await staff.mail.setServer({ operationId: newId(), server: provider.settings, password: account.password })

  const until = new Date(Date.now() + 86_400_000).toISOString()
  const renew = () => staff.seasons.renew({ packageId: 'next', until })
  const beganMs = performance.now()
  const done = await renew()
  const seconds = (performance.now() - beganMs) / 1_000
  process.stdout.write(`${subscribers} renewals: ${seconds.toFixed(1)} s, load ${loadavg()[0]?.toFixed(1)}\n`)
  expect(done).toEqual({
    held: subscribers,
    moved: [],
    extended: 0,
    owners: subscribers,
    unwritten: [],
    notRenewed: [],
  })

  await renew()
  const trail = await allUnder(foyer.keys, keyspace.audit.prefix())
  const letters = trail.map(keyspace.audit.read).filter(({ action }) => action === 'mail-queued')
  expect(new Set(letters.map(({ subject }) => subject)).size).toBe(subscribers)
  expect(letters, 'a second renewal writes to nobody again').toHaveLength(subscribers)
  expect(await allUnder(foyer.keys, keyspace.mail.prefix())).toHaveLength(subscribers)
}, 300_000)
