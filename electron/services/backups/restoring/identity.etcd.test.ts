import { mkdir, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { keptIn } from '../../../cluster/data-folder'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { systemClock as clock } from '../../../platform/clock'
import { keepPresence } from '../../../terminal/presence'
import { quietLog as log } from '../../../tools/testing/log'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'
import { createSigner, newPrivateKey } from '../../codes'
import { chooseOwnDir } from './identity'

const venue = venueForEachTest()
const { terminal, presence } = keyspace
/** The subfolder that an invitation gives a computer. */
const invited = 'clusters/new'
let dataDir: string
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'box-office-identity-'))
})
afterEach(() => rm(dataDir, { recursive: true, force: true }))

/** Enrols a till whose files are in a subfolder of the data folder. */
async function enrol(terminalId: string, folder: string) {
  const [key, since] = [newPrivateKey(), new Date().toISOString()]
  const own = join(dataDir, folder)
  await mkdir(own, { recursive: true })
  await keptIn(own).terminalId.write(terminalId)
  await keptIn(own).ticketKey.write(key)
  await keptIn(own).lastLife.write(newId())
  const ticketKeys = [{ publicKey: createSigner(terminalId, key).publicKey, since }]
  const record = { terminalId, name: terminalId, enrolledAt: since, folder, ticketKeys }
  await venue.keys.txn({ compare: [], success: [put(terminal.key(terminalId), terminal.encode(record))] })
}

const folderAfterJoining = async (elsewhere: string[] = []) =>
  relative(dataDir, await chooseOwnDir(venue.keys, { dataDir, folder: invited, log }, elsewhere))

it('continues as the till that founded the venue, even if a backup or crash left its presence key behind', async () => {
  await enrol('T01', '')
  const left = { terminalId: 'T01', folder: '', clock: new Date().toISOString(), beat: 7 }
  const leaseId = await venue.keys.leases.grant(2)
  await venue.keys.txn({
    compare: [],
    success: [put(presence.key('T01'), presence.encode(left), { leaseId })],
  })
  expect(await folderAfterJoining()).toBe('')
  // The choice is final, so the till's own presence cannot make it a clone at its next start.
  expect(await folderAfterJoining(['T01'])).toBe('')
})

it.each(['', 'clusters/old'])(
  'becomes a new till if it is a clone of a running till (“%s”)',
  async folder => {
    await enrol('T01', folder)
    const { lastLife } = keptIn(join(dataDir, folder))
    const original = { connection: venue.keys, terminalId: 'T01', folder, lastLife, clock, log }
    const running = await keepPresence({ ...original, onBeat() {} })
    expect(await folderAfterJoining().finally(running.close)).toBe(invited)
  },
)

it('becomes a new till if it is a clone of a computer in the roster that is switched off', async () => {
  await enrol('T01', '')
  expect(await folderAfterJoining(['T01'])).toBe(invited)
})

it('continues as the till that it last was, not as the till that it was cloned from', async () => {
  await enrol('T01', '')
  await enrol('T02', 'clusters/a')
  await enrol('T05', 'clusters/b')
  expect(await folderAfterJoining()).toBe('clusters/b')
})
