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

/** Only the Electron that package.json names may reach a venue. conda-forge's is older, and built for another program. */
export const isForTests = (runtime: Runtime | undefined): boolean =>
  runtime !== undefined && runtime.version !== shippedElectron

interface Packing {
  /** A folder that `copyApplication` has filled for this platform and processor. */
  application: string
  platform: NodeJS.Platform
  cpu: string
  /** Without one, electron-builder downloads it. */
  runtime?: Runtime | undefined
  /** A folder whose contents are installed beside the program. */
  extras?: string | undefined
}

/**
 * Packs the application with Electron and sets the fuses. The target is the platform's in electron-builder.config.ts.
 * @returns the folder with the results
 */
export async function packDesktop({ application, platform, cpu, runtime, extras }: Packing): Promise<string> {
  const output = `${application}-packed`
  const config: Configuration = {
    // electron-builder changes the configuration that it gets.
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
