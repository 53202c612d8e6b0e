import { existsSync } from 'node:fs'
import { chmod, cp, mkdir, rename, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { author, description, version } from '../../../package.json'
import { programName } from '../../platform/installation'
import { runTool } from '../../platform/os/run-tool'
import { inProject } from './application'
import { sandboxHelper, testMark } from './linux'

export const debianArch = process.arch === 'x64' ? 'amd64' : process.arch

/** Builds a Debian package from a staged folder, consuming the folder. */
export async function makeDeb(folder: string, file: string, compression = ['-Zxz', '-z2']): Promise<void> {
  const root = `${folder}-deb`
  const installed = join(root, 'opt', programName)
  for (const part of ['opt', 'usr/bin']) await mkdir(join(root, part), { recursive: true })
  for (const part of ['share', 'lib']) await rename(join(folder, part), join(root, 'usr', part))
  await rm(join(folder, 'add-to-menu'))
  await rename(folder, installed)
  await symlink(`../../opt/${programName}/${programName}`, join(root, 'usr/bin', programName))
  await cp(inProject('LICENSE'), join(root, 'usr/share/doc', programName, 'copyright'))
  await cp(inProject('resources/package/apparmor-profile'), join(installed, 'apparmor-profile'))
  await cp(inProject('resources/package/debian'), join(root, 'DEBIAN'), { recursive: true })
  const sizeKiB = Number.parseInt(await runTool('du', ['-sk', root]), 10)
  await writeFile(join(root, 'DEBIAN/control'), control(sizeKiB, existsSync(join(installed, testMark))))
  await runTool('chmod', ['-R', 'u=rwX,go=rX', root])
  // Where unprivileged user namespaces are disabled, Chromium creates its sandbox with this helper, which must run as
  // root.
  await chmod(join(installed, sandboxHelper), 0o4755)
  await runTool('dpkg-deb', ['--root-owner-group', ...compression, '--build', root, file], {
    timeoutMs: 1_800_000,
  })
}

/** Debian 13 and Ubuntu 24.04 have renamed some libraries. */
const renamed = (name: string) => `${name}t64 | ${name}`

const depends = [
  'libc6 (>= 2.34)',
  'libstdc++6',
  'passwd',
  // Electron's libraries. GTK pulls in the rest.
  ...['libgtk-3-0', 'libasound2', 'libcups2'].map(renamed),
  'libgbm1',
  'libnss3',
  'libudev1',
  // Used to open documents and, if necessary, the browser.
  'xdg-utils',
]

const control = (sizeKiB: number, isForTests: boolean) => `Package: ${programName}
Version: ${version}${isForTests ? '~for.tests' : ''}
Architecture: ${debianArch}
Maintainer: ${author} <box-office@ticketcd.example>
Installed-Size: ${sizeKiB}
Depends: ${depends.join(', ')}
Recommends: libsecret-1-0, libnotify4
Suggests: fonts-noto-core, fonts-noto-cjk, chromium | chromium-browser | google-chrome-stable
Section: misc
Priority: optional
Description: ${isForTests ? 'FOR TESTS ONLY. ' : ''}Sells tickets at several counters at once
 ${description}
`
