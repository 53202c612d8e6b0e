import { randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { readCode } from '#shared/tills/invitation-code'
import { sendLine } from '../../../platform/processes/lines'
import { quietLog as log } from '../../../tools/testing/log'
import { drawPorts } from '../../etcd/local'
import { packRelease, serveReleases, writeEtcd } from '../../etcd/local/obtain/stand-ins'
import { keepInvitations } from '../joining/invitations'
import { joinVenue } from '../joining/join'
import { openDoor } from '../network/door'
import { identityIn, remember } from '../record'
import { entryOf, generationOf, type Roster } from '../rules/roster'
import { commonEtcd, programsIn } from './program'

// These tests start processes, and the machine may be busy.
vi.setConfig({ testTimeout: 60_000 })

let home: string
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'programs-'))
})
afterEach(() => rmSync(home, { recursive: true, force: true }))

/** A venue whose computers all store data, with the given minor versions of etcd. */
function venueOf(etcds: Record<string, string | undefined>, door = 1): Roster {
  const each = <T>(make: (id: string) => T) =>
    Object.fromEntries(Object.keys(etcds).map(id => [id, make(id)]))
  const [computer = ''] = Object.keys(etcds)
  return {
    houseId: 'venue',
    namespace: '',
    isOnNetwork: false,
    computers: each(id => ({
      edition: 0,
      host: id,
      rank: 0,
      etcd: etcds[id],
      ports: { door, client: 2, peer: 3 },
    })),
    keepsData: each(() => ({ edition: 0, is: true })),
    struck: [],
    generation: generationOf({ number: 1, at: '', token: randomUUID() }, { computer, memberId: 'a' }),
  }
}

/** The environment for a computer that has one etcd of its own and no apt. */
const environmentWith = (name: string, mirror: string) => ({
  ETCD_BIN: writeEtcd(join(home, name, 'etcd'), name),
  PATH: join(home, 'empty'),
  TICKETCD_ETCD_MIRROR: mirror,
})

describe.skipIf(process.platform === 'win32')(
  'the etcd of a joining computer (Windows cannot run shell scripts)',
  () => {
    const cacheDir = () => join(home, 'cache')

    /** Chooses an etcd the way the node agent does before each start of its node. */
    async function nodeOf(roster: Roster, options: Omit<Parameters<typeof programsIn>[1], 'log'>) {
      const programs = programsIn(join(home, 'keeper'), { log, cacheDir: cacheDir(), ...options })
      const { version } = await programs.forNode(roster, minor => {
        entryOf(roster, 'new').etcd = minor
        return roster
      })
      return version
    }

    it.each([
      { own: '3.6.14', venue: '3.5', fetched: '3.5.33' },
      { own: '3.5.30', venue: '3.6', fetched: '3.6.14' },
    ])('is the venue’s $venue, fetched once, when its own is $own', async ({ own, venue, fetched }) => {
      const { release, content } = packRelease(home, fetched)
      await using mirror = await serveReleases((_path, response) => response.end(content))
      const roster = venueOf({ office: venue, new: undefined })
      const options = { environment: environmentWith(own, mirror.url), release }
      expect(await nodeOf(roster, options)).toBe(fetched)
      rmSync(cacheDir(), { recursive: true })
      expect(await nodeOf(roster, options)).toBe(fetched)
      expect([mirror.requests.length, commonEtcd(roster)]).toEqual([1, venue])
    })

    it('is never a newer one, even if the venue’s cannot be fetched', async () => {
      await using mirror = await serveReleases((_path, response) => response.writeHead(404).end())
      writeEtcd(join(cacheDir(), 'etcd', '3.6.14', 'etcd'), '3.6.14')
      const roster = venueOf({ office: '3.5', new: undefined })
      const options = { environment: environmentWith('3.6.14', mirror.url) }
      await expect(nodeOf(roster, options)).rejects.toThrow(
        /^The venue runs etcd 3\.5, which this computer could not obtain\..*ETCD_BIN: etcd 3\.6\.14 is not the version that the venue runs/,
      )
      expect(mirror.requests.filter(path => !path.startsWith('/v3.5.'))).toEqual([])

      writeEtcd(join(cacheDir(), 'etcd', '3.5.30', 'etcd'), '3.5.30')
      expect(await nodeOf(roster, options)).toBe('3.5.30')
    })

    it('must be as new as the venue’s before the code is used up', async () => {
      await using mirror = await serveReleases((_path, response) => response.writeHead(404).end())
      const environment = { ...environmentWith('3.5.30', mirror.url), TICKETCD_CACHE_DIR: cacheDir() }
      for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value)
      onTestFinished(() => void vi.unstubAllEnvs())
      const code = await invitationTo('3.6')
      const joining = { dataDir: join(home, 'till'), log }
      await expect(joinVenue(code, joining)).rejects.toMatchObject({
        data: { reason: 'older-etcd', detail: '3.6' },
      })
      expect(mirror.requests).toEqual([expect.stringMatching(/^\/v3\.6\./)])

      writeEtcd(join(cacheDir(), 'etcd', '3.6.14', 'etcd'), '3.6.14')
      expect(await joinVenue(code, joining)).toMatchObject({ houseId: 'venue' })
    })
  },
)

/** Starts accepting computers for a venue on this minor version, using the node agent's real invitation code. */
async function invitationTo(etcd: string) {
  const folder = join(home, 'office')
  const identity = await identityIn(folder)
  const [port = 0] = await drawPorts(1)
  const roster = venueOf({ [identity.id]: etcd }, port)
  const memory = remember(folder, { v: 1, roll: roster, reached: {}, lastHeard: {} })
  const sight = () => ({ me: identity.id, roll: roster, reached: {}, words: new Map() })
  const invitations = keepInvitations({ dataDir: home, folder, identity, memory, sight, log })
  const close = await openDoor({
    identity,
    host: '127.0.0.1',
    port,
    isKnown: () => false,
    async onOpening({ id, socket }, opening) {
      if (opening.is === 'join') sendLine(socket, await invitations.admit(id, opening))
    },
  })
  onTestFinished(close)
  const read = readCode(invitations.invite({ address: '127.0.0.1', keepsData: true, isShown: false }))
  if (!('invitation' in read)) throw new Error('The code cannot be read.')
  return read.invitation
}
