import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { archFromString, build, type Configuration, Platform } from 'electron-builder'
import configuration from '../../../electron-builder.config'
import { devDependencies } from '../../../package.json'
import { inProject } from './application'

/** An unpacked Electron on this computer. */
export interface Runtime {
  folder: string
  version: string
}

export const shippedElectron = devDependencies.electron

export async function runtimeOf(program: string): Promise<Runtime> {
  const folder = dirname(program)
  return { folder, version: (await readFile(join(folder, 'version'), 'utf8')).trim().replace(/^v/, '') }
}

/** Only the Electron version in package.json can be shipped. The conda-forge build is older and made for another program. */
export const isForTests = (runtime: Runtime | undefined): boolean =>
  runtime !== undefined && runtime.version !== shippedElectron

interface Packing {
  /** A folder that `copyApplication` has filled for this platform and processor. */
  application: string
  platform: NodeJS.Platform
  cpu: string
  /** If this is omitted, electron-builder downloads Electron. */
  runtime?: Runtime | undefined
  /** A folder whose contents are installed beside the program. */
  extras?: string | undefined
}

/**
 * Packages the application with Electron and sets the fuses, using the platform's target in electron-builder.config.ts.
 * @returns the output folder
 */
export async function packDesktop({ application, platform, cpu, runtime, extras }: Packing): Promise<string> {
  const output = `${application}-packed`
  const config: Configuration = {
    // electron-builder mutates the configuration passed to it.
    ...structuredClone(configuration),
    directories: { output, buildResources: inProject('resources/icons') },
    extraFiles: extras ? [{ from: extras, to: '.' }] : [],
    electronVersion: runtime?.version ?? shippedElectron,
    electronDist: runtime?.folder ?? null,
  }
  const targets = Platform.fromString(platform).createTarget(null, archFromString(cpu))
  await build({ projectDir: application, targets, config, publish: 'never' })
  return output
}
