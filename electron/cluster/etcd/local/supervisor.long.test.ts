import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { identify, type ProcessIdentity } from '../../../platform/os/processes'
import { quietLog } from '../../../tools/testing/log'
import { eventually } from '../../../tools/testing/patience'
import { defaultCacheDir } from '../../data-folder'
import { connect } from '../connection'
import { put } from '../txn'
import { obtainEtcd, startLocalCluster } from './index'
import type { ProcessRecord } from './supervisor-protocol'

interface Application {
  process: ChildProcess
  endpoints: string[]
  pids: number[]
}

let dataDir: string
const applications: ChildProcess[] = []

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), 'supervisor-'))
})
afterEach(async () => {
  const known = record()
  for (const { pid } of known ? [known.supervisor, ...known.nodes] : []) await kill(pid)
  for (const application of applications.splice(0)) application.kill('SIGKILL')
  rmSync(dataDir, { recursive: true, force: true })
})

/** Starts another process that runs the folder's cluster. */
async function startApplication(): Promise<Application> {
  const command = join(import.meta.dirname, '../../../tools/testing/cluster-process.ts')
  const child = spawn(process.execPath, ['--import', 'tsx', command, dataDir], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  applications.push(child)
  const [line] = await once(createInterface({ input: child.stdout }), 'line')
  return { process: child, ...JSON.parse(line) }
}

async function start() {
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
  return await startLocalCluster({ dataDir, nodes: 3, binary, log: quietLog })
}

function record(): ProcessRecord | undefined {
  try {
    return JSON.parse(readFileSync(join(dataDir, 'etcd', 'processes.json'), 'utf8'))
  } catch {
    return undefined
  }
}

/** Waits until the supervisor has recorded all the nodes, which it does as they start. */
const wholeRecord = (pids: readonly number[]): Promise<ProcessRecord> =>
  eventually(() => {
    const known = record()
    const noted = known?.nodes.map(node => node.pid).sort()
    expect(noted).toEqual([...pids].sort())
    return known as ProcessRecord
  })

async function kill(pid: number): Promise<void> {
  if (await identify(pid)) process.kill(pid, 'SIGKILL')
}

const untilGone = (pid: number) => eventually(async () => expect(await identify(pid)).toBeUndefined())

async function withConnection<T>(
  endpoints: string[],
  use: (connection: ReturnType<typeof connect>) => Promise<T>,
): Promise<T> {
  const connection = connect({ endpoints, namespace: 'test/', seed: 'T01', log: quietLog })
  try {
    return await use(connection)
  } finally {
    connection.close()
  }
}

const sell = (endpoints: string[]) =>
  withConnection(endpoints, connection => connection.txn({ compare: [], success: [put('seat', 'sold')] }))

const seat = (endpoints: string[]) =>
  withConnection(endpoints, async connection => (await connection.get('seat'))?.value)

describe('the supervisor', () => {
  it('stops every node when the application is killed, and the next start spares a process that reuses a node’s pid', async () => {
    const application = await startApplication()
    const known = await wholeRecord(application.pids)
    application.process.kill('SIGKILL')
    for (const pid of [...application.pids, known.supervisor.pid]) await untilGone(pid)
    expect(record()).toBeUndefined()

    const stranger = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'])
    applications.push(stranger)
    const pid = Number(stranger.pid)
    const gone: ProcessIdentity = { pid, startedAt: 'long ago' }
    const path = join(dataDir, 'etcd', 'processes.json')
    writeFileSync(path, JSON.stringify({ ...known, supervisor: gone, nodes: [gone] }))
    const cluster = await start()
    await cluster.stop()
    expect(await identify(pid)).toBeDefined()
  })

  it('leaves nodes running only if it is killed too, and the next start stops them and keeps the data', async () => {
    const application = await startApplication()
    const { supervisor } = await wholeRecord(application.pids)
    await sell(application.endpoints)
    // Freeze the application first. Otherwise it could replace the supervisor before being killed itself.
    application.process.kill('SIGSTOP')
    for (const pid of [supervisor.pid, Number(application.process.pid)]) {
      process.kill(pid, 'SIGKILL')
      await untilGone(pid)
    }
    expect(await Promise.all(application.pids.map(identify))).not.toContain(undefined)

    const cluster = await start()
    try {
      for (const pid of application.pids) expect(await identify(pid)).toBeUndefined()
      expect(cluster.endpoints).toEqual(application.endpoints)
      expect(await seat(cluster.endpoints)).toBe('sold')
    } finally {
      await cluster.stop()
    }
  })

  it('keeps the data when everything is killed at the same time', async () => {
    const application = await startApplication()
    const { supervisor } = await wholeRecord(application.pids)
    await sell(application.endpoints)
    application.process.kill('SIGSTOP')
    const everything = [supervisor.pid, Number(application.process.pid), ...application.pids]
    for (const pid of everything) process.kill(pid, 'SIGKILL')
    for (const pid of everything) await untilGone(pid)

    const cluster = await start()
    try {
      expect(await seat(cluster.endpoints)).toBe('sold')
    } finally {
      await cluster.stop()
    }
  })

  it('is replaced if it dies while the application is running', async () => {
    const cluster = await start()
    try {
      await sell(cluster.endpoints)
      const before = cluster.nodes.map(node => Number(node.pid))
      const { supervisor } = await wholeRecord(before)
      process.kill(supervisor.pid, 'SIGKILL')
      await eventually(() => {
        const now = cluster.nodes.map(node => node.pid)
        expect(now.some(pid => pid === undefined || before.includes(pid))).toBe(false)
      })
      for (const pid of before) expect(await identify(pid)).toBeUndefined()
      await eventually(async () => expect(await seat(cluster.endpoints)).toBe('sold'))
    } finally {
      await cluster.stop()
    }
  })
})
