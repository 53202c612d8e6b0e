import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, expect, it, vi } from 'vitest'
import { readAccess } from '../../cluster/data-folder'
import type { AgentCommands } from '../../cluster/node-agent/orders'
import { readRecord } from '../../cluster/node-agent/record'
import { callAt } from '../../platform/processes/control'
import { patiently } from '../testing/packages/user'
import { describeOnWindows, startTill } from '../testing/wine'
import { inProject } from './application'

// Wine has no firewall and does not store a scheduled task's trigger or command. This test therefore checks the
// installer's netsh calls and the task definition it registers, and runs the task's command directly.
describeOnWindows('the installer logic, using the contents of the zip as its payload', windows => {
  const installed = 'C:\\Program Files\\TickETCD Box Office'
  const program = `${installed}\\runtime\\node.exe`
  const command = [program, `${installed}\\out\\main\\command.js`]
  const startup = `${windows.userFolder}\\AppData\\Roaming\\Microsoft\\Windows\\Start Menu\\Programs\\StartUp`
  const task = 'C:\\windows\\system32\\tasks\\TickETCD Box Office'
  const shortcut =
    'C:\\ProgramData\\Microsoft\\Windows\\Start Menu\\Programs\\TickETCD Box Office commands.lnk'
  // Wine's cmd ignores `chcp`, so it could not read non-Latin letters in the Startup file.
  const dataDir = 'C:\\Keane, Nora & 100% #1'
  const entry = `${startup}\\ticketcd-keeper-${createHash('sha256').update(dataDir).digest('hex').slice(0, 8)}.cmd`

  const exists = (path: string) => existsSync(windows.path(path))
  const taskDefinition = () => readFile(windows.path(`${installed}\\start-at-boot.xml`), 'utf16le')
  const entries = () => readdir(windows.path(startup))
  const install = async () => (await windows.run(['C:\\install.exe'])).status
  const uninstall = async (flag = '') =>
    (await windows.run(['cmd', '/c', `C:\\uninstall.exe /S ${flag} _?=${installed}`])).status

  async function compile(script: string, output: string, ...definitions: string[]): Promise<void> {
    const defined = [`OUTPUT=${windows.path(output)}`, ...definitions].map(each => `-D${each}`)
    const flags = ['-WX', '-INPUTCHARSET', 'UTF8', ...defined]
    await rm(windows.path(output), { force: true })
    await promisify(execFile)('makensis', [...flags, inProject('electron/tools/testing/wine', script)])
  }

  async function firewallCalls(): Promise<string[]> {
    const calls = await readFile(windows.path('C:\\netsh.log'), 'utf8')
    await rm(windows.path('C:\\netsh.log'))
    return calls.replaceAll('advfirewall firewall ', '').trim().split('\n')
  }

  /** Restarts the computer, runs the task, and waits for the node. @returns the node agent's process id */
  async function boot(): Promise<number> {
    await windows.restart()
    const xml = await taskDefinition()
    const [shell, args, folder] = ['Command', 'Arguments', 'WorkingDirectory'].map(
      name => new RegExp(`<${name}>(.*?)</`).exec(xml)?.[1] ?? '',
    )
    await windows.run(['start', '/wait', '/d', `${folder}`, `${shell}`, ...`${args}`.split(' ')])
    const { folder: kept, pid, line } = await vi.waitFor(keeper, patiently)
    line.close()
    await expect.poll(() => readRecord(kept), patiently).toMatchObject({ lastRun: { isClean: false } })
    return pid
  }

  async function keeper() {
    const folder = join(windows.path(dataDir), (await readAccess(windows.path(dataDir)))?.keeper ?? '')
    const { pid, control } = JSON.parse(await readFile(join(folder, 'run.json'), 'utf8'))
    return { folder, pid, line: await callAt<AgentCommands>(control) }
  }

  beforeAll(async () => {
    const logic = inProject('resources/package/installer/installer.nsh')
    await compile(
      'minimal-installer.nsi',
      'C:\\install.exe',
      `SOURCE=${windows.packageFolder}`,
      `LOGIC=${logic}`,
    )
    await compile('recording-netsh.nsi', 'C:\\windows\\system32\\netsh.exe')
  })

  it('installs, sells, starts the node at boot, updates while it is running, and uninstalls without touching the data', async () => {
    const rule = 'rule name="TickETCD Box Office" dir=in'
    const keepRule = `set ${rule} new program="${program}"`
    expect(await install()).toBe(0)
    expect(await firewallCalls()).toEqual([
      keepRule,
      `add ${rule} action=allow profile=any program="${program}"`,
    ])
    expect(await taskDefinition()).toMatch(/<BootTrigger>.*<LogonType>S4U</s)
    expect([task, shortcut].filter(exists)).toHaveLength(2)

    // A till has nothing to start at boot until it shares its data with another computer.
    const till = await startTill(windows, dataDir, command)
    await till.setUp()
    await till.sell(0)
    expect(await entries()).toEqual([])
    await writeFile(windows.path(entry), 'start "the entry of 0.11.0" /min')
    const invite = ['invite', '--keeps-data', '--address', '127.0.0.1', '--data-dir', dataDir]
    expect(await windows.run([...command, ...invite])).toMatchObject({ status: 0 })
    // A till that has a window sends this request automatically.
    const { line, folder } = await keeper()
    await line.ask('stay').finally(line.close)
    await expect.poll(() => readFile(windows.path(entry), 'utf8'), patiently).toContain(program)

    // An open till is never closed for an update.
    expect(await install()).toBe(2)
    await till.sell(1)
    expect(await till.stop()).toMatchObject({ status: 0 })

    expect(await windows.inspect(await boot())).toEqual({ program, hasConsole: false })

    await writeFile(windows.path(`${installed}\\of the old version`), '')
    // On a busy computer the installer may time out before the node stops, so retry as a user would.
    await expect.poll(install, patiently).toBe(0)
    expect(exists(`${installed}\\of the old version`)).toBe(false)
    expect((await readRecord(folder))?.lastRun?.isClean).toBe(true)
    expect(await firewallCalls()).toEqual([keepRule])

    await boot()
    await writeFile(
      windows.path('C:\\uninstall.exe'),
      await readFile(windows.path(`${installed}\\uninstall.exe`)),
    )
    expect(await uninstall('--delete-app-data')).toBe(2)
    await expect.poll(() => uninstall(), patiently).toBe(0)
    expect(await firewallCalls()).toEqual([`delete rule name=all program="${program}"`])
    expect([installed, task, shortcut].filter(exists)).toEqual([])

    // The per-user Startup entry removes itself at the next sign-in.
    await windows.run(['cmd', '/c', entry])
    expect(await entries()).toEqual([])
    const audit = await windows.run(windows.command('audit', '--json', '--data-dir', dataDir))
    expect(audit.stdout, audit.stderr).toMatch(/"orders":2\b/)
  })
})
