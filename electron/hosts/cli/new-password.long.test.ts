import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { claimDataFolder } from '../../cluster/data-folder'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { hashPassword, passwordFits } from '../../services/users/passwords'
import { startApp } from '../../tools/testing/app'
import { answerOf, type CliResult } from '../../tools/testing/cli'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { withCluster } from './cluster-access'

const forgotten = 'a forgotten one'
const ines = { username: 'ines', name: 'Ines Calder' }

let dataDir: string
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'cli-'))
})
afterEach(() => rm(dataDir, { recursive: true, force: true }))

const run = (...args: string[]) => answerOf(['new-password', ...args, '--data-dir', dataDir])

/** Runs the command as a user does, in its own process. */
async function runAlone(...args: string[]): Promise<CliResult> {
  const script = join(import.meta.dirname, '../../tools/cli.ts')
  const line = ['--import', 'tsx', script, 'new-password', ...args, '--data-dir', dataDir]
  const { stdout } = await promisify(execFile)(process.execPath, line)
  return { status: 0, out: stdout.trimEnd().split('\n'), err: [] }
}

const given = ({ out }: CliResult) => JSON.parse(out.at(-1) ?? '') as typeof ines & { password: string }

it('restores an admin’s access while the till is running, and ends their existing sessions', async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  await using till = await startApp(cluster, { namespace })
  const claim = await claimDataFolder(dataDir, 'desktop')
  if (claim.outcome !== 'owned') throw new Error('the folder is new')
  await claim.folder.publish({ endpoints: cluster.endpoints, namespace })

  expect(await run()).toMatchObject({
    status: 1,
    err: [expect.stringContaining('no admin yet')],
  })
  const page = till.page()
  await page.session.setUp({ ...ines, operationId: newId(), password: forgotten })
  const standing = (await page.session.standing())[Symbol.asyncIterator]()
  await standing.next()

  const { password, ...who } = given(await runAlone('--json'))
  expect(who).toEqual(ines)
  expect((await standing.next()).value).toEqual({ is: 'over', why: 'password-changed' })
  const again = till.page()
  await expect(again.session.signIn({ username: 'ines', password: forgotten })).rejects.toThrow(
    'SIGN_IN_FAILED',
  )
  await again.session.signIn({ username: 'ines', password })

  // The till can still write to its audit trail after the command has written to a separate trail.
  const jonas = { username: 'jonas', name: 'Jonas Weber', role: 'admin' as const, password: forgotten }
  await again.users.create({ operationId: newId(), ...jonas })
  const { status, err } = await run()
  expect(status).toBe(2)
  expect(err[0]?.split('\n')).toEqual([
    'There is more than one admin. Add one of these usernames to the command:',
    '  ines  (Ines Calder)',
    '  jonas  (Jonas Weber)',
  ])
  expect((await run('mira')).err[0]).toContain('"mira" is not an admin')
  expect((await run('jonas')).out[0]).toContain('Jonas Weber can now sign in as "jonas"')

  const connection = cluster.connection(namespace)
  const { kvs } = await connection.range('audit:CLI:', 'audit:CLI;')
  expect(kvs.map(kv => keyspace.audit.read(kv))).toMatchObject([
    { actor: hostname(), action: 'password-given', subject: 'user:ines' },
    { actor: hostname(), action: 'password-given', subject: 'user:jonas' },
  ])
  expect((await auditKeyspace(connection)).violations).toEqual([])
  await claim.folder.release()
}, 60_000)

it('starts the till’s own cluster if nothing is running', async () => {
  const passwordHash = await hashPassword(forgotten)
  const user = { ...ines, role: 'admin' as const, state: 'active' as const, passwordHash }
  const flags = { dataDir, endpoints: [], json: false }
  const onOwn = <T>(work: Parameters<typeof withCluster<T>>[1]) =>
    withCluster({ flags, io: { out() {}, err() {} } }, work)
  await onOwn(connection =>
    connection.txn({ compare: [], success: [put('user:ines', keyspace.user.encode(user))] }),
  )
  const { password } = given(await run('ines', '--json'))
  const kv = await onOwn(connection => connection.get('user:ines'))
  expect(await passwordFits(kv && keyspace.user.read(kv).passwordHash, password)).toBe(true)
}, 120_000)
