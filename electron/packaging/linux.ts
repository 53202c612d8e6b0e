import { existsSync } from 'node:fs'
import { cp, mkdir, readdir, rename, rm, symlink, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { author, description, version } from '../../package.json'
import { obtainEtcd } from '../cluster/local'
import { runTool } from '../cluster/local/obtain/run-tool'
import { defaultCacheDir } from '../data-folder'
import { programName, runtimeFolder } from '../installation'
import { noLog } from '../logging'
import { copyApplication, inProject } from './application'

export const debianArch = process.arch === 'x64' ? 'amd64' : process.arch

/** Fills `folder` with everything that a Linux computer needs. It gets the Node and the etcd that the tests run on. */
export async function layOutLinux(folder: string): Promise<void> {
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
  await cp(inProject('resources/package/linux'), folder, { recursive: true })
  for (const file of await readdir(inProject('resources/icons/png'))) {
    const icon = join(folder, 'share/icons/hicolor', basename(file, '.png'), 'apps', `${programName}.png`)
    await cp(inProject('resources/icons/png', file), icon)
  }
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

export async function makeTarball(folder: string, file: string): Promise<void> {
  await runTool('tar', ['-czf', file, '--owner=0', '--group=0', '-C', dirname(folder), basename(folder)])
}

/** Makes a Debian package of a laid-out folder, and uses the folder up. */
export async function makeDeb(folder: string, file: string, compression = ['-Zxz', '-z2']): Promise<void> {
  const root = `${folder}-deb`
  for (const part of ['opt', 'usr/bin']) await mkdir(join(root, part), { recursive: true })
  for (const part of ['share', 'lib']) await rename(join(folder, part), join(root, 'usr', part))
  await rm(join(folder, 'add-to-menu'))
  await rename(folder, join(root, 'opt', programName))
  await symlink(`../../opt/${programName}/${programName}`, join(root, 'usr/bin', programName))
  await cp(inProject('LICENSE'), join(root, 'usr/share/doc', programName, 'copyright'))
  await cp(inProject('resources/package/debian'), join(root, 'DEBIAN'), { recursive: true })
  await writeFile(
    join(root, 'DEBIAN/control'),
    control(Number.parseInt(await runTool('du', ['-sk', root]), 10)),
  )
  await runTool('chmod', ['-R', 'u=rwX,go=rX', root])
  await runTool('dpkg-deb', ['--root-owner-group', ...compression, '--build', root, file])
}

const control = (sizeKiB: number) => `Package: ${programName}
Version: ${version}
Architecture: ${debianArch}
Maintainer: ${author} <box-office@ticketcd.example>
Installed-Size: ${sizeKiB}
Depends: libc6 (>= 2.34), libstdc++6, passwd
Recommends: chromium | chromium-browser | google-chrome-stable | microsoft-edge-stable, xdg-utils
Suggests: fonts-noto-core, fonts-noto-cjk
Section: misc
Priority: optional
Description: Sells tickets at several counters at once
 ${description}
`
