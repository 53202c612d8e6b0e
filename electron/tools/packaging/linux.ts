import { existsSync } from 'node:fs'
import { cp, readdir, rename, rm, symlink, writeFile } from 'node:fs/promises'
import { basename, dirname, join, relative } from 'node:path'
import { defaultCacheDir } from '../../cluster/data-folder'
import { obtainEtcd } from '../../cluster/etcd/local'
import { desktopFolder, programName, runtimeFolder } from '../../platform/installation'
import { noLog } from '../../platform/logging'
import { runTool } from '../../platform/os/run-tool'
import { copyApplication, inProject } from './application'
import { isForTests, packDesktop, type Runtime, shippedElectron } from './desktop'

export const sandboxHelper = join(desktopFolder, 'chrome-sandbox')

/** The file that marks a package as not for distribution to venues. */
export const testMark = 'FOR-TESTS-ONLY.txt'

/** Fills `folder` with everything that a Linux computer needs, including the same Node and etcd that the tests use. */
export async function layOutLinux(folder: string, electron: Runtime | undefined): Promise<void> {
  const etcd = await obtainEtcd({ cacheDir: defaultCacheDir(), log: noLog })
  if (etcd.belowFloor)
    throw new Error(`etcd ${etcd.version} is too old to be packed. Name a newer one in ETCD_BIN.`)
  const runtime = {
    ...ownNode(),
    etcd: etcd.path,
    etcdutl: join(dirname(etcd.path), 'etcdutl'),
    'LICENSE-etcd.txt': firstFile(
      join(dirname(etcd.path), 'LICENSE'),
      '/usr/share/common-licenses/Apache-2.0',
    ),
  }
  for (const [name, path] of Object.entries(runtime))
    await cp(path, join(folder, runtimeFolder, name), { dereference: true })
  await copyApplication(folder, 'linux', process.arch)
  await addDesktop(folder, electron)
  await cp(inProject('resources/package/linux'), folder, { recursive: true })
  for (const file of await readdir(inProject('resources/icons/png'))) {
    const icon = join(folder, 'share/icons/hicolor', basename(file, '.png'), 'apps', `${programName}.png`)
    await cp(inProject('resources/icons/png', file), icon)
  }
}

async function addDesktop(folder: string, runtime: Runtime | undefined): Promise<void> {
  const output = await packDesktop({ application: folder, platform: 'linux', cpu: process.arch, runtime })
  const desktop = join(folder, desktopFolder)
  await rename(join(output, `linux${process.arch === 'x64' ? '' : `-${process.arch}`}-unpacked`), desktop)
  // electron-builder does not remove Electron's default app from a runtime that it did not download.
  await rm(join(desktop, 'resources/default_app.asar'), { force: true })
  // The native libraries take up 100 MB, so Electron shares them with the package's Node.
  const native = join(desktop, 'resources/app.asar.unpacked/node_modules')
  await rm(native, { recursive: true })
  await symlink(relative(dirname(native), join(folder, 'node_modules')), native)
  if (isForTests(runtime))
    await writeFile(
      join(folder, testMark),
      `This package has Electron ${runtime?.version} in place of ${shippedElectron}. Do not sell with it.\n`,
    )
}

function ownNode() {
  if (
    Object.entries(process.config.variables).some(
      ([name, is]) => name.startsWith('node_shared') && is === true,
    )
  )
    throw new Error(
      'This Node needs libraries of this computer. Run the command with a Node from nodejs.org.',
    )
  const prefix = dirname(dirname(process.execPath))
  const licence = firstFile(join(prefix, 'LICENSE'), join(prefix, 'share/doc/nodejs/LICENSE'))
  return { node: process.execPath, 'LICENSE-nodejs.txt': licence }
}

function firstFile(...paths: string[]): string {
  const found = paths.find(existsSync)
  if (found === undefined) throw new Error(`A licence is missing: there is no ${paths.join(' and no ')}.`)
  return found
}

/** Omits the sandbox helper, which only works when owned by root and would shadow the one installed by a .deb. */
export async function makeTarball(folder: string, file: string, compression = ['--gzip']): Promise<void> {
  const flags = [...compression, '--owner=0', '--group=0', `--exclude=${sandboxHelper}`]
  await runTool('tar', ['-cf', file, ...flags, '-C', dirname(folder), basename(folder)])
}
