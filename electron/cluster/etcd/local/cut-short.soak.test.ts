import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { build } from 'vite'
import { afterAll, beforeAll, describe, it } from 'vitest'
import { readOrDrawCluster } from './cluster-file'

const home = mkdtempSync(join(tmpdir(), 'cut-short-'))
const built = join(home, 'built')
const root = join(import.meta.dirname, '../../../..')

// Build a bundle, because the process and its supervisor start thirteen times, and a bundle starts much faster than the
// sources.
beforeAll(async () => {
  const input = ['electron/tools/testing/resizing-process.ts', 'electron/cluster/etcd/local/supervisor.ts']
  const output = { entryFileNames: '[name].js', chunkFileNames: '[name].js' }
  const options = { ssr: true, target: 'node20.19', outDir: built, rollupOptions: { input, output } }
  await build({ root, configFile: false, logLevel: 'error', build: options })
  writeFileSync(join(built, 'package.json'), '{"type":"module"}')
  symlinkSync(join(root, 'node_modules'), join(built, 'node_modules'), 'junction')
})
afterAll(() => rmSync(home, { recursive: true, force: true, maxRetries: 20 }))

/**
 * Starts the cluster in a child process, makes sales and resizes it. If `step` is given, everything is killed after that
 * step.
 * @returns the state that the process found at startup, and how it exited
 */
async function resizeIn(dataDir: string, size: number, step = '') {
  const script = join(built, 'resizing-process.js')
  const child = spawn(process.execPath, [script, dataDir, String(size), step], {
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: 60_000,
  })
  const [said, [, endedBy]] = await Promise.all([text(child.stdout), once(child, 'exit')])
  return { ...JSON.parse(said || '{}'), endedBy }
}

const killed = { endedBy: 'SIGKILL' }
const finished = { endedBy: null }

// These tests run concurrently because they spend most of their time waiting. etcd changes its membership only after all
// members have been connected for five seconds.
describe.concurrent('a cluster that is killed during a resize', () => {
  it('restarts after being killed at any step of growing, keeps its sales, and grows on a retry', {
    timeout: 120_000,
  }, async ({ expect }) => {
    const dataDir = mkdtempSync(join(home, 'growing-'))
    const resize = resizeIn.bind(undefined, dataDir)
    // The leftovers of a node whose removal was interrupted at the very end.
    const data = join(dataDir, 'etcd', 'node-2', 'data', 'member', 'snap')
    mkdirSync(data, { recursive: true })
    writeFileSync(join(data, 'db'), 'of another time')

    expect(await resize(3, 'addNode')).toEqual({ nodes: 1, voters: 1, sales: 0, ...killed })
    expect(await resize(3, 'addLearner')).toEqual({ nodes: 2, voters: 1, sales: 1, ...killed })
    expect(await resize(3, 'startNode')).toEqual({ nodes: 2, voters: 1, sales: 2, ...killed })
    expect(await resize(3, 'promote')).toEqual({ nodes: 2, voters: 1, sales: 3, ...killed })
    expect(await resize(3, 'addLearner')).toEqual({ nodes: 2, voters: 2, sales: 4, ...killed })
    expect(await resize(3)).toEqual({ nodes: 3, voters: 2, sales: 5, ...finished })
    expect(await resize(3)).toEqual({ nodes: 3, voters: 3, sales: 6, ...finished })
  })

  it('restarts after being killed at any step of shrinking, keeps its sales, and shrinks on a retry', {
    timeout: 120_000,
  }, async ({ expect }) => {
    const dataDir = mkdtempSync(join(home, 'shrinking-'))
    const resize = resizeIn.bind(undefined, dataDir)
    await readOrDrawCluster(dataDir, 3)

    expect(await resize(1, 'moveLeader')).toEqual({ nodes: 3, voters: 3, sales: 0, ...killed })
    expect(await resize(1, 'remove')).toEqual({ nodes: 3, voters: 3, sales: 1, ...killed })
    expect(await resize(1, 'dropNode')).toEqual({ nodes: 3, voters: 2, sales: 2, ...killed })
    expect(await resize(1, 'remove')).toEqual({ nodes: 2, voters: 2, sales: 3, ...killed })
    expect(await resize(1)).toEqual({ nodes: 2, voters: 1, sales: 4, ...finished })
    expect(await resize(1)).toEqual({ nodes: 1, voters: 1, sales: 5, ...finished })
  })
})
