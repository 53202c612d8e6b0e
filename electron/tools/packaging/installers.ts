import { copyFile, cp, readdir } from 'node:fs/promises'
import { extname, join } from 'node:path'
import { releaseBaseUrl, releases } from '../../cluster/etcd/local/obtain/release-archive'
import { programName, runtimeFolder } from '../../platform/installation'
import { inProject } from './application'
import { packDesktop } from './desktop'
import { addOfficialEtcd } from './official-etcd'

/** Builds the Windows or macOS installer for a staged application. electron-builder downloads Electron for that platform. */
export async function makeInstaller(
  application: string,
  file: string,
  platform: 'win32' | 'darwin',
  cpu: string,
): Promise<void> {
  const extras = platform === 'win32' ? await windowsExtras(`${application}-extras`, cpu) : undefined
  const output = await packDesktop({ application, platform, cpu, extras })
  const made = (await readdir(output)).find(name => extname(name) === extname(file))
  if (made === undefined) throw new Error(`electron-builder wrote no ${extname(file)} file.`)
  await copyFile(join(output, made), file)
}

/** Fills `folder` with etcd and the script that runs the commands. */
async function windowsExtras(folder: string, cpu: string): Promise<string> {
  const release = releases[`win32-${cpu}`]
  if (!release) throw new Error(`No release of etcd is pinned for Windows on ${cpu}.`)
  await addOfficialEtcd(
    join(folder, runtimeFolder),
    release,
    process.env.TICKETCD_ETCD_MIRROR || releaseBaseUrl,
  )
  await cp(inProject('resources/package/installer', `${programName}.cmd`), join(folder, `${programName}.cmd`))
  // etcd's archive does not include its licence text, so copy TypeScript's, which is also Apache 2.0.
  await cp(inProject('node_modules/typescript/LICENSE.txt'), join(folder, runtimeFolder, 'LICENSE-etcd.txt'))
  return folder
}
