import { join } from 'node:path'
import { version } from '../../../package.json'
import { obtainElectron } from '../../../resources/start/runtime.mjs'
import { programName } from '../../platform/installation'
import { buildTarget } from '../../platform/os'
import { copyApplication } from './application'
import { debianArch, makeDeb } from './debian'
import { isForTests, runtimeOf, shippedElectron } from './desktop'
import { makeInstaller } from './installers'
import { layOutLinux, makeTarball } from './linux'
import { layOutWindows, makeZip } from './windows'

export interface PackageKind {
  fileName: string
  /** The platforms that can build this package. */
  madeOn: NodeJS.Platform[]
  /** The platform whose tills update themselves from this file. */
  updates?: string
  /** If set, failing to build this package is an error only when it was requested by name. */
  isOptional?: boolean
  make(file: string): Promise<void>
}

/**
 * The packages, in build order. Packages for the same platform share a staging folder in `work`.
 * @param allowsAnyElectron lets the Linux packages use a different Electron version from the one we ship
 */
export function kindsIn(work: string, allowsAnyElectron: boolean): Record<string, PackageKind> {
  const laidOut = (system: string, layOut: (folder: string) => Promise<void>) => {
    const folder = join(work, system, programName)
    let done: Promise<string> | undefined
    return () => (done ??= layOut(folder).then(() => folder))
  }
  const linux = laidOut('linux', async folder => layOutLinux(folder, await linuxElectron(allowsAnyElectron)))
  const windows = laidOut('windows', layOutWindows)
  const mac = laidOut('mac', folder => copyApplication(folder, 'darwin', process.arch))
  const named = `${programName}-${version}`
  return {
    'tar.gz': {
      fileName: `${named}-${buildTarget}.tar.gz`,
      madeOn: ['linux'],
      updates: buildTarget,
      make: async file => makeTarball(await linux(), file),
    },
    deb: {
      fileName: `${programName}_${version}_${debianArch}.deb`,
      madeOn: ['linux'],
      make: async file => makeDeb(await linux(), file),
    },
    zip: {
      fileName: `${named}-windows-x64.zip`,
      madeOn: ['linux'],
      updates: 'win32-x64',
      make: async file => makeZip(await windows(), file),
    },
    exe: {
      fileName: `${named}-windows-x64-setup.exe`,
      // On Linux, electron-builder needs Wine to build this.
      madeOn: ['win32', 'linux'],
      isOptional: process.platform !== 'win32',
      make: async file => makeInstaller(await windows(), file, 'win32', 'x64'),
    },
    dmg: {
      fileName: `${named}-macos-${process.arch}.dmg`,
      madeOn: ['darwin'],
      make: async file => makeInstaller(await mac(), file, 'darwin', process.arch),
    },
  }
}

/** The Electron that `npm start` uses. If there is no working one, electron-builder tries to download its own. */
async function linuxElectron(allowsAny: boolean) {
  const found = await obtainElectron()
  const runtime = typeof found === 'string' ? undefined : await runtimeOf(found.command)
  if (isForTests(runtime) && !allowsAny)
    throw new Error(
      `This computer has Electron ${runtime?.version}, and a venue must get ${shippedElectron}. ` +
        '`npm run package -- --for-tests` packs it all the same, marked as for tests only.',
    )
  return runtime
}
