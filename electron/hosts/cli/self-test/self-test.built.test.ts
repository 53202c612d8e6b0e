import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import { ensureBuilt, inBuild } from '../../../tools/testing/built'
import { answerOf, documentedKeys } from '../../../tools/testing/cli'
import { listeningOf } from '../../../tools/testing/listening'
import { eventually } from '../../../tools/testing/patience'

const onBusyComputer = 400_000
let folder: string

beforeAll(ensureBuilt)
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'self-test-'))
  for (const name of ['temporary', 'real']) await mkdir(join(folder, name))
})
afterEach(() => rm(folder, { recursive: true, force: true }))

/** Runs the built command with environment variables that point to a data folder and an unusable cluster. */
function selfTest(args: string[], environment: NodeJS.ProcessEnv = {}) {
  const child = spawn(process.execPath, [inBuild('main', 'command.js'), 'self-test', ...args], {
    detached: true,
    env: {
      ...process.env,
      TMPDIR: join(folder, 'temporary'),
      TICKETCD_DATA_DIR: join(folder, 'real'),
      TICKETCD_ENDPOINTS: 'https://127.0.0.1:1',
      TICKETCD_CACERT: join(folder, 'missing.pem'),
      TICKETCD_SERVE_AT: '',
      ...environment,
    },
  })
  const [out, err] = [createInterface(child.stdout), createInterface(child.stderr)]
  const said = { out: [] as string[], err: [] as string[] }
  out.on('line', line => said.out.push(line))
  err.on('line', line => said.err.push(line))
  const ended = once(child, 'close').then(([status]) => ({ status, ...said }))
  return { pid: child.pid ?? Number.NaN, out, ended }
}

/** Everything in both folders, except the port records shared by all of a user's clusters. */
const leftBehind = async () =>
  (await readdir(folder, { recursive: true })).filter(
    path => /[/\\]/.test(path) && !path.includes('ticketcd-ports'),
  )

it(
  'passes every step regardless of the environment, and leaves nothing behind',
  async () => {
    const { status, out, err } = await selfTest(['--json']).ended
    expect({ status, err }).toMatchObject({ status: 0 })
    const line = JSON.parse(out.join('\n'))
    expect(Object.keys(line)).toEqual(documentedKeys('self-test'))
    expect(line).toMatchObject({
      ok: true,
      steps: ['cluster', 'sale', 'ticket', 'report', 'backup', 'restore', 'restart'].map(name => ({
        name,
        ok: true,
      })),
    })
    expect(line.steps.at(-1).detail).toContain('T01-000001 and T01-000002')
    expect(await leftBehind()).toEqual([])
  },
  onBusyComputer,
)

it.runIf(process.platform === 'linux')(
  'listens only on loopback, and stops its processes and removes its folder after Ctrl+C (reads Linux’s /proc)',
  async () => {
    const { pid, out, ended } = selfTest([])
    const [first] = await once(out, 'line')
    expect(first).toMatch(/^ok +cluster /)
    const { here, outside } = listeningOf(pid)
    // A console sends Ctrl+C to the whole process group.
    process.kill(-pid, 'SIGINT')
    expect(await ended).toMatchObject({ status: 130, err: ['The self-test was interrupted.'] })
    expect([here > 0, outside]).toEqual([true, 0])
    await eventually(() => expect(() => process.kill(-pid, 0)).toThrow('ESRCH'))
    expect(await leftBehind()).toEqual([])
  },
  onBusyComputer,
)

it.skipIf(process.platform === 'win32')(
  'stops at the first failing step and explains why (the broken etcd is a shell script)',
  async () => {
    const etcd = join(folder, 'etcd')
    await writeFile(etcd, '#!/bin/sh\n[ "$1" = --version ] && echo "etcd Version: 3.5.30"\n', { mode: 0o700 })
    const { status, out, err } = await selfTest(['--json'], { ETCD_BIN: etcd }).ended
    expect(status).toBe(1)
    expect(JSON.parse(out.join('\n'))).toMatchObject({ ok: false, steps: [{ name: 'cluster', ok: false }] })
    expect(err.join('\n')).toMatch(/^The self-test failed at the step "cluster"\. .*node/m)
    expect(await leftBehind()).toEqual([])
  },
  onBusyComputer,
)

it.each(['--data-dir=till', '--endpoints=http://127.0.0.1:1', 'till'])(
  'refuses %s instead of ignoring it',
  async arg => {
    expect(await answerOf(['self-test', arg])).toMatchObject({ status: 2, out: [] })
  },
)
