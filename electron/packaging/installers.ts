import { copyFile, readdir } from 'node:fs/promises'
import { extname, join } from 'node:path'
import { packDesktop } from './desktop'

/** Makes electron-builder's installer for Windows or macOS of a laid-out application. It downloads their Electron. */
export async function makeInstaller(
  application: string,
  file: string,
  platform: 'win32' | 'darwin',
  cpu: string,
): Promise<void> {
  const output = await packDesktop({ application, platform, cpu })
  const made = (await readdir(output)).find(name => extname(name) === extname(file))
  if (made === undefined) throw new Error(`electron-builder wrote no ${extname(file)} file.`)
  await copyFile(join(output, made), file)
}
