import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { createApp } from '../../../application/startup'
import { quietLog as log } from '../../../tools/testing/log'
import { eventually } from '../../../tools/testing/patience'
import { defaultCacheDir } from '../../data-folder'
import { programsIn } from '../../node-agent/node/program'
import type { Roster } from '../../node-agent/rules/roster'
import { restoreMembers } from '../backup/restore-members'
import { saveSnapshot } from '../backup/snapshot-file'
import { connect } from '../connection'
import { type EtcdBinary, type LocalClusterOptions, obtainEtcd, startLocalCluster } from '.'
import { readOrDrawCluster } from './cluster-file'
import { versionOfData } from './data-version'
import { inspectEtcd } from './obtain/binary'
import { serveReleases, writeEtcd, writeScript } from './obtain/stand-ins'
import { minorOf } from './obtain/versions'

let home: string
let real: EtcdBinary
/** A data folder and a backup, both written by the real etcd. */
let [written, backup] = ['', '']

const freshFolder = () => mkdtempSync(join(home, 'folder-'))
const databaseOf = (dataDir: string) => join(dataDir, 'etcd/node-1/data/member/snap/db')

async function start(
  options: Pick<LocalClusterOptions, 'dataDir' | 'binary'> & Partial<LocalClusterOptions>,
) {
  const cluster = await startLocalCluster({ nodes: 1, log, ...options })
  onTestFinished(() => cluster.stop())
  return cluster
}

beforeAll(async () => {
  home = mkdtempSync(join(tmpdir(), 'fit-etcd-'))
  real = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
  written = freshFolder()
  backup = join(home, 'backup.db')
  const cluster = await startLocalCluster({ dataDir: written, nodes: 1, binary: real, log })
  await eventually(async () => expect(await versionOfData(written)).toBeDefined())
  const connection = connect({ ...cluster, namespace: 'house/', seed: 'T01', log })
  await saveSnapshot(connection, backup)
  connection.close()
  await cluster.stop()
})
afterAll(() => rmSync(home, { recursive: true, force: true }))

/** Creates a data folder whose database is marked as written by another etcd version. */
function folderOf(version: string): string {
  const dataDir = freshFolder()
  cpSync(written, dataDir, { recursive: true, filter: path => !path.endsWith('wal') })
  const text = readFileSync(databaseOf(dataDir), 'latin1')
  const changed = text.replace(/(cluster|storage)Version3\.\d\.0/g, `$1Version${version}.0`)
  writeFileSync(databaseOf(dataDir), changed, 'latin1')
  return dataDir
}

/** Wraps the real etcd so that it reports another version. The shell `lines` run first, and can reject the command line. */
function realAs(version: string, ...lines: string[]): Promise<EtcdBinary> {
  const script = writeScript(
    join(freshFolder(), 'etcd'),
    ...lines,
    `case "$*" in *--version) echo 'etcd Version: ${version}'; exit ;; esac`,
    'echo "$*" > "$0.line"',
    // The real etcd may be too old for feature gates.
    'for flag; do shift; case $flag in --feature-gates=*) ;; *) set -- "$@" "$flag" ;; esac; done',
    `exec '${real.path}' "$@"`,
  )
  return inspectEtcd(script)
}

describe('the data version', () => {
  it('is read from a data folder and from a backup', async () => {
    expect(await versionOfData(written)).toBe(minorOf(real.version))
    expect(await versionOfData(backup)).toBe(minorOf(real.version))
  })

  it('is unknown if the data is missing or corrupt', async () => {
    const cut = folderOf('3.9')
    truncateSync(databaseOf(cut), 5_000)
    for (const data of [freshFolder(), join(home, 'missing'), import.meta.filename, cut])
      expect(await versionOfData(data)).toBeUndefined()
  })
})

// The stubs are shell scripts, which Windows cannot run.
const onWindows = process.platform === 'win32'

describe.skipIf(onWindows)('an etcd that is older than the data (Windows cannot run shell scripts)', () => {
  const needs = (version: string) => ({
    reason: 'etcd-unfit',
    message: expect.stringContaining(`requires etcd ${version} or later. It is not damaged`),
  })

  it('is skipped in favour of a compatible one, even one with known bugs', async () => {
    const cacheDir = freshFolder()
    await using mirror = await serveReleases((_path, response) => response.writeHead(404).end())
    const environment = {
      ETCD_BIN: writeEtcd(join(freshFolder(), 'etcd'), '3.5.30'),
      TICKETCD_ETCD_MIRROR: mirror.url,
      PATH: freshFolder(),
    }
    const obtain = (data: string) => obtainEtcd({ cacheDir, data, environment, log })
    const newer = folderOf('3.6')
    await expect(obtain(newer)).rejects.toMatchObject(needs('3.6'))
    for (const version of ['3.6.2', '3.6.14']) {
      writeEtcd(join(cacheDir, 'etcd', version, 'etcd'), version)
      expect(await obtain(newer)).toMatchObject({ version })
    }
    expect(await obtain(folderOf('3.5'))).toMatchObject({ version: '3.5.30' })
  })

  it('is not run by a node agent either, even if another computer has no other version', async () => {
    const folder = folderOf('3.6')
    writeEtcd(join(folder, 'programs', '3.5', 'etcd'), '3.5.30')
    const environment = { ETCD_BIN: writeEtcd(join(freshFolder(), 'etcd'), '3.6.14') }
    const roster = {
      computers: { other: { etcd: '3.5', rank: 0 } },
      keepsData: { other: { is: true } },
      struck: [],
    } as unknown as Roster
    const programs = programsIn(folder, { cacheDir: freshFolder(), environment, log })
    expect(await programs.forNode(roster, () => roster)).toMatchObject({ version: '3.6.14' })
  })

  it('is not started, and the till names the required version without offering a restore', async () => {
    const dataDir = folderOf('3.9')
    const before = readFileSync(databaseOf(dataDir))
    await expect(start({ dataDir, binary: real })).rejects.toMatchObject(needs('3.9'))
    const app = createApp({ dataDir, isAttended: true, version: '0.0.0-test', log })
    onTestFinished(app.close)
    await expect(app.ready).rejects.toMatchObject(needs('3.9'))
    expect(readFileSync(databaseOf(dataDir)).equals(before)).toBe(true)
  })

  it('cannot restore a backup', async () => {
    const dataDir = freshFolder()
    const binary = { ...real, version: '3.4.23' }
    const restored = restoreMembers(backup, await readOrDrawCluster(dataDir, 1), join(dataDir, 'etcd'), {
      binary,
    })
    await expect(restored).rejects.toMatchObject(needs(minorOf(real.version)))
    expect(existsSync(join(dataDir, 'etcd'))).toBe(false)
  })

  it('is skipped for a newer one at startup, and starts no more nodes if it later overwrites the newer one', async () => {
    const newer = await realAs(real.version)
    const binary = await inspectEtcd(writeEtcd(join(freshFolder(), 'etcd'), '3.4.23'))
    const cluster = await start({ dataDir: written, binary, findNewer: async () => newer })
    const { name } = await cluster.addNode()
    rmSync(newer.path)
    writeEtcd(newer.path, '3.4.23')
    await expect(cluster.startNode(name)).rejects.toMatchObject(needs(minorOf(real.version)))
  })
})

describe.skipIf(onWindows)(
  'an etcd that is newer than this application (Windows cannot run shell scripts)',
  () => {
    const refusing = (word: string, complaint: string) =>
      `case "$*" in *${word}*) echo '${complaint}' >&2; echo Usage: >&2; exit 2 ;; esac`
    const withoutFlag = (flag: string) => refusing(`--${flag}=`, `flag provided but not defined: -${flag}`)
    const withoutGate = (gate: string) =>
      refusing(
        gate,
        `invalid value "${gate}=true" for flag -feature-gates: unrecognized feature gate: ${gate}`,
      )

    it('runs without a feature gate and a setting that it no longer supports, but with all the others', async () => {
      const binary = await realAs(
        '3.8.0',
        withoutGate('LeaseCheckpointPersist'),
        withoutFlag('host-whitelist'),
      )
      await start({ dataDir: freshFolder(), binary })
      expect(readFileSync(`${binary.path}.line`, 'utf8').trim().split(' ')).toEqual(
        expect.arrayContaining(['--feature-gates=LeaseCheckpoint=true', '--enable-grpc-gateway=false']),
      )
    })

    it('is not started if it does not support the data folder flag', async () => {
      const binary = await realAs('4.0.0', withoutFlag('data-dir'))
      await expect(start({ dataDir: freshFolder(), binary })).rejects.toMatchObject({
        reason: 'etcd-unfit',
        message: expect.stringMatching(/^etcd 4\.0\.0 is too new .* does not support --data-dir\./),
      })
    })
  },
)
