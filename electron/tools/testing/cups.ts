import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { chmod, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { promisify } from 'node:util'

const programs = ['/usr/sbin/cupsd', '/usr/sbin/lpadmin', '/usr/bin/lp', '/usr/bin/pdftoppm']

/** The reason CUPS tests cannot run here, or undefined if they can. */
export const withoutCups = programs.every(existsSync)
  ? undefined
  : 'needs the Debian packages cups-daemon, cups-client and poppler-utils'

/** A job that has reached a printer. */
export interface PrintedJob {
  printer: string
  /** The job options that CUPS passed to the printer. */
  options: string
  bytes: Buffer
}

/** The PPD for a printer that accepts PDF unchanged, on any paper size. */
const description = `*PPD-Adobe: "4.3"
*LanguageEncoding: ISOLatin1
*ModelName: "Tray"
*NickName: "Tray"
*cupsFilter2: "application/pdf application/pdf 0 -"
*OpenUI *PageSize: PickOne
*DefaultPageSize: A4
*PageSize A4: ""
*PageSize Letter: ""
*CloseUI: *PageSize
*ImageableArea A4: "12 12 583 830"
*ImageableArea Letter: "12 12 600 780"
*PaperDimension A4: "595 842"
*PaperDimension Letter: "612 792"
*CustomPageSize True: ""
*ParamCustomPageSize Width: 1 points 36 1000
*ParamCustomPageSize Height: 2 points 36 9000
`

/** The CUPS backend. It writes each job to the tray, unless the `mood` file specifies a printer fault. */
const backend = (root: string) => `#!/bin/sh
while grep -qs empty '${root}/mood'; do echo 'STATE: +media-empty-error' >&2; sleep 0.1; done
echo 'STATE: -media-empty-error' >&2
grep -qs broken '${root}/mood' && exit 5
cat "\${6:--}" > "${root}/tray/$1.job"
echo "$PRINTER $5" > "${root}/tray/$1.part" && mv "${root}/tray/$1.part" "${root}/tray/$1.txt"
`

/** Both test runners use this file, so it cannot poll with either runner's `expect`. */
async function untilItWorks(work: () => Promise<void>): Promise<void> {
  for (const deadline = performance.now() + 30_000; ; await delay(50))
    try {
      return await work()
    } catch (error) {
      if (performance.now() > deadline) throw error
    }
}

/** Starts a real CUPS server that listens only on a socket in its own folder and does not advertise the printers. */
export async function startCups(printers: Record<string, string>) {
  const root = await mkdtemp(join(tmpdir(), 'cups-'))
  const at = (name: string) => join(root, name)
  const places = { ServerRoot: '.', ServerBin: '.', DataDir: '.', RequestRoot: 'spool', TempDir: 'spool' }
  const state = { CacheDir: 'state', StateDir: 'state', Printcap: 'state/printcap' }
  const logs = { ErrorLog: 'state/log', AccessLog: 'state/log', PageLog: 'state/log' }
  const files = {
    'cupsd.conf': `Listen ${at('socket')}\nBrowsing No\nDefaultShared No\n<Policy default>\n<Limit All>\nOrder deny,allow\n</Limit>\n</Policy>\n`,
    'cups-files.conf': Object.entries({ ...places, ...state, ...logs })
      .map(([name, path]) => `${name} ${at(path)}\n`)
      .join(''),
    'mime/mime.types': 'application/pdf string(0,%PDF)\napplication/vnd.cups-raw\napplication/octet-stream\n',
    'mime/mime.convs': 'application/octet-stream application/vnd.cups-raw 0 -\n',
    'tray.ppd': description,
    'backend/tray': backend(root),
  }
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(at(name)), { recursive: true })
    await writeFile(at(name), text)
  }
  for (const folder of ['spool', 'state', 'tray']) await mkdir(at(folder))
  await symlink('/usr/lib/cups/daemon', at('daemon'))
  // When CUPS runs as root, it runs the backend as another user.
  for (const name of ['.', 'backend', 'backend/tray']) await chmod(at(name), 0o755)
  await chmod(at('tray'), 0o777)

  // Without the system bus, neither CUPS nor the till queries Avahi for network printers.
  const env = { CUPS_SERVER: at('socket'), DBUS_SYSTEM_BUS_ADDRESS: `unix:path=${at('no-bus')}` }
  const options = { env: { ...process.env, ...env } }
  const server = spawn('/usr/sbin/cupsd', ['-f', '-c', at('cupsd.conf'), '-s', at('cups-files.conf')], {
    ...options,
    stdio: 'ignore',
  })
  const ended = once(server, 'exit')
  const admin = async (command: string, ...args: string[]) =>
    void (await promisify(execFile)(`/usr/sbin/${command}`, args, options))
  const cups = {
    /** The environment for a process that should see these printers. */
    env,
    /** Runs `lpadmin`, `cupsdisable` or another admin command. */
    admin,
    install: (name: string) =>
      admin('lpadmin', '-p', name, '-D', printers[name] ?? name, '-E', '-v', 'tray:/', '-P', at('tray.ppd')),
    become: (mood: 'well' | 'empty' | 'broken') => writeFile(at('mood'), mood),
    /** Waits for `count` jobs. @returns all printed jobs, oldest first */
    async printed(count: number): Promise<PrintedJob[]> {
      const ids = async () =>
        (await readdir(at('tray')))
          .filter(name => name.endsWith('.txt'))
          .map(name => Number.parseInt(name, 10))
      await untilItWorks(async () => assert.ok((await ids()).length >= count, `${count} jobs were expected.`))
      return Promise.all(
        (await ids())
          .sort((one, other) => one - other)
          .map(async id => {
            const options = await readFile(at(`tray/${id}.txt`), 'utf8')
            return {
              printer: options.split(' ')[0] ?? '',
              options,
              bytes: await readFile(at(`tray/${id}.job`)),
            }
          }),
      )
    },
    async [Symbol.asyncDispose]() {
      await cups.become('well')
      server.kill()
      await ended
      await rm(root, { recursive: true, force: true })
    },
  }
  try {
    for (const name of Object.keys(printers)) await untilItWorks(() => cups.install(name))
  } catch (error) {
    await cups[Symbol.asyncDispose]()
    throw error
  }
  return cups
}
