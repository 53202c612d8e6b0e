import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import PostalMime from 'postal-mime'
import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { publicAddress } from '#shared/mail/mail'
import { usualShopSettings } from '#shared/shop/settings'
import type { SecretStore } from '../../cluster/data-folder'
import { allUnder } from '../../cluster/etcd/all-under'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { account } from '../../tools/testing/mail-server'
import { startProvider } from '../../tools/testing/mail-server/provider'
import { admin, openMailVenue } from '../../tools/testing/mail-venue'
import { dayMs } from './queue'
import type { MailService } from './service'
import { historyKeptMs } from './shared-password'
import { instantAt, pauseMs } from './store'

const poll = <T>(read: () => T | Promise<T>) => expect.poll(read, { interval: 10 })
const sent = { state: 'sent' }

/** Lets a till finish all the work that is currently due. */
async function settle({ mail, caughtUp }: { mail: MailService; caughtUp(): Promise<unknown> }) {
  await caughtUp()
  for (const backgroundJob of mail.backgroundJobs) await backgroundJob.look()
}

describe('a provider', () => {
  it('receives tickets before codes after a pause, and only tickets when the daily limit is almost used up', async () => {
    await using venue = await openMailVenue()
    using provider = await startProvider()
    const till = await venue.startTill()
    const lastTaken = (from: number) => provider.taken.slice(from).map(({ to }) => to.split('.')[0])
    const queueCode = () => venue.queue('code', { notAfter: instantAt(venue.clock.now() + dayMs / 2) })
    provider.left = 0
    await till.use({ ...provider.settings, perDay: 50 })
    for (const queue of [queueCode, () => venue.queue('tickets')]) {
      venue.clock.pass(1_000)
      await queue()
      await settle(till)
    }
    provider.left = Number.POSITIVE_INFINITY
    venue.clock.pass(dayMs / 8)
    await settle(till)
    expect(lastTaken(0)).toEqual(['tickets', 'code'])

    await Promise.all(Array.from({ length: 47 }, () => venue.queue()))
    await settle(till)
    await Promise.all([queueCode(), venue.queue('tickets')])
    await settle(till)
    expect(lastTaken(49)).toEqual(['tickets'])
  })

  it('pauses every till at its limit, and receives the rest later: a code first, then the earliest performance', async () => {
    await using venue = await openMailVenue()
    using provider = await startProvider()
    provider.left = 2
    const inDays = (days: number) => instantAt(venue.clock.now() + days * dayMs)
    const letters = await Promise.all(
      [5, 3, 6, 2, 4].map(day => venue.queue(`${day}`, { neededBy: inDays(day) })),
    )
    const till = await venue.startTill()
    await till.use(provider.settings)
    await settle(till)
    const { connections } = provider
    const other = await venue.startTill()
    await settle(other)
    expect(provider.connections).toBe(connections)
    expect(await other.mail.stop()).toMatchObject({ cause: 'limit' })
    const outlook = await other.mail.outlook(letters.map(({ name }) => name.about))
    expect(outlook.map(({ goesOutMs }) => Math.round((goesOutMs - venue.clock.now()) / dayMs))).toEqual([
      1, 0, 2, 0, 1,
    ])
    await other.close()

    await venue.queue('code')
    await settle(till)
    provider.left = 500
    venue.clock.pass(pauseMs(1))
    await settle(till)
    expect(provider.taken.map(({ to }) => to.split('.')[0]).join(' ')).toBe('2 3 code 4 5 6')
  })

  it('that rejects the sender for one email still receives the others, and the rejected one when all are resent', async () => {
    await using venue = await openMailVenue()
    using provider = await startProvider()
    provider.refuses = line =>
      (line.includes('<odd') && '554 5.7.1 Access denied') || (line.includes('<full') && '552 5.2.2 Full')
    const till = await venue.startTill()
    await till.use(provider.settings)
    // Saving the settings lifts every pause, including one that a pending email has triggered in the meantime.
    const [odd, full, plain] = [await venue.queue('odd'), await venue.queue('full'), await venue.queue()]
    await settle(till)
    expect(await till.mail.stop()).toMatchObject({ cause: 'sender' })
    venue.clock.pass(pauseMs(1))
    await settle(till)
    const states = () => Promise.all([odd, full, plain].map(async one => (await one.stored())?.state))
    expect(await states()).toEqual(['waiting', 'bounced', 'sent'])

    provider.refuses = () => false
    await till.mail.allAgain(admin, { withUncertain: false })
    await poll(states).toEqual(['sent', 'sent', 'sent'])
    expect(provider.taken).toHaveLength(3)
  })

  it('receives an uncertain email again only if the manager includes uncertain emails', async () => {
    await using venue = await openMailVenue()
    using provider = await startProvider()
    provider.refuses = line => {
      if (line === '.' && provider.connections === 1) provider.hangUp()
      return false
    }
    const [letter, till] = [await venue.queue(), await venue.startTill()]
    await till.use(provider.settings)
    await settle(till)
    await till.mail.allAgain(admin, { withUncertain: false })
    expect(await letter.stored()).toMatchObject({ state: 'uncertain' })
    await till.mail.allAgain(admin, { withUncertain: true })
    await poll(letter.stored).toMatchObject(sent)
  })

  it('receives plain domains, and an unsubscribe option that is a link only if there is a public address', async () => {
    await using venue = await openMailVenue()
    using provider = await startProvider()
    const till = await venue.startTill({
      letter: { why: 'You follow Hamlet.', stop: { token: 'k3', path: '/stop/k3' } },
    })
    await till.use({ ...provider.settings, sender: 'kasse@bühne.test' })
    async function next() {
      await poll((await venue.queue('ute', { address: 'ute@bühne.test' })).stored).toMatchObject(sent)
      const { headers, text, html } = await PostalMime.parse(provider.taken.at(-1)?.source ?? '')
      return {
        text,
        html,
        list: headers.filter(({ key }) => key.startsWith('list-')).map(({ value }) => value),
      }
    }
    const mailto = 'mailto:kasse@xn--bhne-0ra.test?subject=unsubscribe%20k3'
    const inVenue = await next()
    expect(provider.taken[0]?.to).toBe('ute@xn--bhne-0ra.test')
    expect(inVenue.list).toEqual([`<${mailto}>`])
    expect(inVenue.text).toContain(`You follow Hamlet.\n\nUnsubscribe by email:\n${mailto}`)
    expect(inVenue.html).not.toContain('http')

    for (const wrong of [
      'example.test',
      'ftp://example.test',
      'https://a:b@example.test',
      'https://example.test/?a',
    ])
      expect(publicAddress.safeParse(wrong).success).toBe(false)
    await till.mail.setPublicAddress(admin, { url: publicAddress.parse(' https://Example.test/ ') })
    await till.caughtUp()
    const { list, html } = await next()
    expect(list).toEqual([`<https://example.test/stop/k3>, <${mailto}>`, 'List-Unsubscribe=One-Click'])
    expect(html).toMatch(/<a href="https:\/\/example.test\/stop\/k3"[^>]*>Unsubscribe<\/a>/)

    const { shop } = keyspace.config
    const open = { ...usualShopSettings, terminalId: 'T01', address: 'https://tickets.example.test' }
    await venue.keys.txn({ compare: [], success: [put(shop.key(), shop.encode(open))] })
    await till.caughtUp()
    expect((await next()).html).toContain('<a href="https://tickets.example.test/stop/k3"')
  })
})

describe('the password from format version 5 onwards', () => {
  const keyring: SecretStore = {
    keptBy: async () => 'system',
    seal: async text => btoa(text),
    open: async text => atob(text),
  }

  it('is stored only on the till where it was entered, and emails wait while that till is off', async () => {
    await using venue = await openMailVenue()
    using provider = await startProvider()
    const [office, foyer] = [await venue.startTill({ secrets: keyring }), await venue.startTill()]
    await office.raise()
    await office.use(provider.settings)
    await office.close()
    expect(JSON.stringify(await allUnder(venue.keys, ''))).not.toContain(account.password)
    expect(await readFile(join(office.ownDir, 'mail-password.json'), 'utf8')).not.toContain(account.password)

    const letter = await venue.queue()
    await settle(foyer)
    expect([provider.connections, await foyer.mail.stop()]).toEqual([0, { cause: 'no-till' }])
    await expect(foyer.mail.test({ address: letter.address })).rejects.toMatchObject({
      code: 'MAIL_PASSWORD_NEEDED',
    })
    // A typo at one till does not block another.
    await foyer.use(provider.settings, 'mistyped')
    await settle(foyer)
    expect(await foyer.mail.stop()).toMatchObject({ cause: 'sign-in' })
    const again = await venue.startTill({ terminalId: 'T01', secrets: keyring })
    await poll(letter.stored).toMatchObject(sent)

    using elsewhere = await startProvider()
    await foyer.use(elsewhere.settings)
    await foyer.mail.setServer(admin, { operationId: newId(), server: elsewhere.settings, password: null })
    await venue.queue()
    for (const till of [again, foyer]) await settle(till)
    expect([elsewhere.connections, (await again.mail.server({})).passwordAt]).toEqual([0, []])
  })

  it('is removed from an updated venue’s cluster and history, and kept on the till where it was saved', async () => {
    await using venue = await openMailVenue()
    using provider = await startProvider()
    const [foyer, earlier] = [await venue.startTill(), await venue.startTill()]
    await earlier.use(provider.settings)
    for (const till of [foyer, earlier, earlier]) await till.mail.setPublicAddress(admin, { url: null })
    await settle(earlier)
    await earlier.close()
    // Release 0.10.0 did not write this file.
    await rm(join(earlier.ownDir, 'mail-password.json'))
    const { modRevision } = (await venue.keys.get(keyspace.config.mail.key())) ?? expect.fail()
    const past = () => allUnder(venue.keys, 'config:', { revision: modRevision })
    expect(JSON.stringify(await past())).toContain(account.password)

    await settle(await venue.startTill({ terminalId: 'T02' }))
    await foyer.raise()
    await poll(() => foyer.mail.server({})).toMatchObject({ passwordAt: ['T02'] })
    expect(JSON.stringify(await allUnder(venue.keys, ''))).not.toContain(account.password)
    await poll((await venue.queue()).stored).toMatchObject({ ...sent, terminalId: 'T02' })
    venue.clock.pass(historyKeptMs)
    await settle(foyer)
    await expect(past()).rejects.toMatchObject({ reason: 'compacted' })
    // This marker makes new backups omit free database pages.
    expect(await venue.keys.get(keyspace.config.erased.key())).toBeDefined()
  })
})
