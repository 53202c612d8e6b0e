/**
 * What every system's implementation must do. The cases need only Node, so that the same ones run under vitest
 * (contract.test.ts) and in the Windows package under Wine (contract.wine.test.ts).
 */

import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { homedir } from 'node:os'
import { basename, isAbsolute, join, parse } from 'node:path'
import { platform } from '.'
import { mkdir, readFile, rename, rm, syncFolder } from './file-system'
import { endProcesses, hasEnded, identify, identifySelf } from './processes'

/** @param folder an empty folder, which is removed afterwards */
type ContractCase = (folder: string) => Promise<void>

/** Starts a process that runs `script`, ignores SIGTERM, and exits after `forMs`. */
async function startProcess({ script = '', args = [] as string[], forMs = 20_000 } = {}) {
  const stays = `process.on('SIGTERM', () => {}); process.stdout.write('up'); setTimeout(() => {}, ${forMs})`
  const child = spawn(process.execPath, ['-e', `${script};${stays}`, ...args], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  const exited = once(child, 'exit')
  await once(child.stdout, 'data')
  const identity = await identify(Number(child.pid))
  assert.ok(identity, 'A process that is up was not found.')
  return { identity, exited }
}

/** Starts another process that holds a file open for a second, with exclusive access on Windows. */
function holdOpen(path: string) {
  const flags = platform.name === 'windows' ? 0x1000_0000 : 0
  return startProcess({ script: `fs.openSync(process.argv[1], ${flags})`, args: [path], forMs: 1_000 })
}

export const contract: Record<string, ContractCase> = {
  async 'tells a running process from an ended one, and from an earlier one with its pid'() {
    const { identity, exited } = await startProcess()
    assert.deepEqual(await identify(identity.pid), identity)
    assert.equal(await hasEnded(identity), false)
    assert.equal(await hasEnded({ ...identity, startedAt: 'earlier' }), true)
    process.kill(identity.pid, 'SIGKILL')
    await exited
    assert.equal(await platform.processes.find(identity.pid), 'ended')
    assert.equal(await hasEnded(await identifySelf()), false)
  },

  async 'ends a process that does not listen, but not one that only has its pid'() {
    const { identity } = await startProcess()
    await endProcesses([{ ...identity, startedAt: 'earlier' }])
    assert.equal(await hasEnded(identity), false)
    await endProcesses([identity])
    assert.equal(await hasEnded(identity), true)
  },

  async 'names the process that listens on a port, where the system knows it'() {
    const server = createServer().listen(0, '127.0.0.1')
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    const holder = await platform.processes.portHolder(port)
    await once(server.close(), 'close')
    // Wine 8 lists the socket without its owner.
    if (process.env.WINEPREFIX && holder === 'unknown') return
    assert.ok(holder !== 'unknown')
    assert.equal(holder.pid, process.pid)
    assert.match(holder.name ?? '', /^[ -~]+$/)
    assert.equal(await platform.processes.portHolder(port), 'unknown')
  },

  async 'reads, replaces, moves and removes what another program holds open for a while'(folder) {
    const paths = ['read', 'replaced', 'moved/file', 'removed'].map(name => join(folder, name))
    const [read = '', replaced = '', , removed = ''] = paths
    await mkdir(join(folder, 'moved'))
    await writeFile(join(folder, 'draft'), 'new')
    const operations = [
      async () => assert.equal(await readFile(read, 'utf8'), 'old'),
      () => rename(join(folder, 'draft'), replaced),
      () => rename(join(folder, 'moved'), join(folder, 'aside')),
      () => rm(removed),
    ]
    await Promise.all(
      paths.map(async (path, n) => {
        await writeFile(path, 'old')
        const { exited } = await holdOpen(path)
        await operations[n]?.()
        await exited
      }),
    )
    await syncFolder(folder)
    assert.equal(await readFile(replaced, 'utf8'), 'new')
    assert.equal(await readFile(join(folder, 'aside', 'file'), 'utf8'), 'old')
    assert.equal(existsSync(removed), false)
  },

  async 'does not wait for a file that is missing'(folder) {
    let tries = 0
    const missing = platform.files.whenReleased(() => {
      tries++
      return readFile(join(folder, 'missing'))
    })
    await assert.rejects(missing, { code: 'ENOENT' })
    assert.equal(tries, 1)
  },

  async 'opens no ordinary file as a printer port, and creates none'(folder) {
    const [kept, missing] = [join(folder, 'lp0'), join(folder, 'lp1')]
    await writeFile(kept, 'kept')
    for (const name of [kept, missing, folder, 'COM1\\..\\C:', 'COM255'])
      await assert.rejects(platform.printers.openPort(name), name)
    assert.equal(await readFile(kept, 'utf8'), 'kept')
    assert.equal(existsSync(missing), false)
  },

  async 'queues nothing for a printer that is not there, and calls it gone only if the system says so'(
    folder,
  ) {
    const { printers } = platform
    const { CUPS_SERVER } = process.env
    process.env.CUPS_SERVER = join(folder, 'no-server')
    try {
      // The Windows spooler still responds. On other systems, the print service is now unreachable.
      const hasService = platform.name === 'windows'
      assert.equal(Array.isArray(await printers.queues()), hasService)
      assert.equal(await printers.queue('No such printer'), hasService ? 'gone' : 'unknown')
      const job = { title: 'Test', bytes: Uint8Array.of(0) }
      await assert.rejects(printers.sendRaw('No such printer', job, new AbortController().signal))
    } finally {
      if (CUPS_SERVER === undefined) delete process.env.CUPS_SERVER
      else process.env.CUPS_SERVER = CUPS_SERVER
    }
  },

  async 'reads the full paths of its own system, and no others'(folder) {
    const isWindows = platform.name === 'windows'
    const foreign = { problem: 'foreign' }
    const own = (path: string) => (isWindows ? { path } : foreign)
    const meanings = {
      [folder]: { path: folder },
      'E:': own('E:\\'),
      'E:\\': own('E:\\'),
      'e:/Kasse, 100%/Μάουρα': own('e:\\Kasse, 100%\\Μάουρα'),
      '\\\\office\\backups\\till': own('\\\\office\\backups\\till'),
      '/media/anna/STICK': isWindows ? foreign : { path: '/media/anna/STICK' },
    }
    for (const [text, meaning] of Object.entries(meanings))
      assert.deepEqual(platform.paths.read(text), meaning)
    for (const text of ['', 'Backups', '../Backups', '~/Backups', 'E:Backups', '\\Backups', '\\\\office'])
      assert.ok('problem' in platform.paths.read(text), `“${text}” counts as a full path.`)
  },

  async 'takes the root of a drive for a folder that is there already'(folder) {
    await mkdir(parse(folder).root, { recursive: true })
    await mkdir(parse(folder).root)
  },

  async 'lists only removable drives that can be opened, and never the system’s own'() {
    const drives = await platform.drives.removable()
    assert.ok(drives !== 'unknown')
    for (const { path } of drives) {
      assert.deepEqual(platform.paths.read(path), { path })
      assert.ok(existsSync(path))
      assert.notEqual(path, parse(homedir()).root)
    }
  },

  async 'knows the user’s folders, and what a program’s file is called'() {
    const { dataFolder, cacheFolder, fontFolders, programFile } = platform.locations
    const user = { environment: process.env, home: homedir }
    const folders = [dataFolder('Till', user), cacheFolder('Till', user), ...fontFolders(user)]
    assert.deepEqual(folders.filter(isAbsolute), [...new Set(folders)])
    assert.equal(programFile('node'), basename(process.execPath))
  },

  async 'keeps an entry that starts a program among the user’s own files'(folder) {
    const program = {
      name: 'agent',
      applicationId: 'org.example',
      node: process.execPath,
      script: 'agent.js',
    }
    const user = { environment: {}, home: () => folder }
    const {
      path,
      link = path,
      text,
    } = platform.autostart.entry({ ...program, args: [], environment: {} }, user)
    for (const file of [path, link]) assert.ok(file.startsWith(folder) && basename(file).startsWith('agent.'))
    assert.ok(text.includes(process.execPath))
  },

  async 'answers "unknown" about the clock, the firewall and sleep where the system does not say'() {
    const { PATH } = process.env
    process.env.PATH = ''
    try {
      const wakeLock = await platform.session.keepAwake('Testing')
      wakeLock.release()
      // Windows is queried directly. Other systems are queried through tools, which are now unavailable.
      assert.equal(wakeLock.isHeld, platform.name === 'windows' || 'unknown')
      if (platform.name !== 'windows') assert.equal(await platform.checks.isClockSynchronised(), 'unknown')
      if (platform.name === 'linux') assert.notEqual(await platform.checks.firewall(process.execPath), 'open')
    } finally {
      process.env.PATH = PATH
    }
  },
}
