import { cp, readdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import { zipSync } from 'fflate'
import { runtimeFolder } from '../../platform/installation'
import { runTool } from '../../platform/os/run-tool'
import { copyApplication, inProject } from './application'

/** The packages fetched from conda-forge, and where they are installed. */
const fetched = [
  { name: 'nodejs', version: '22.22.2', files: ['node.exe'], licence: 'LICENSE', into: runtimeFolder },
  // The password library needs Microsoft's C runtime. A fresh Windows installation lacks it, and only an administrator
  // can install it.
  {
    name: 'vc14_runtime',
    version: '14',
    files: ['vcruntime140.dll', 'vcruntime140_1.dll'],
    licence: 'LICENSE.TXT',
    into: 'node_modules/@node-rs/argon2-win32-x64-msvc',
  },
]

/** Fills `folder` with everything that a Windows computer needs except etcd, which is downloaded on first start. */
export async function layOutWindows(folder: string): Promise<void> {
  const from = `${folder}-fetched`
  const source = ['--override-channels', '-c', 'conda-forge', '--platform', 'win-64', '--no-deps']
  const wanted = fetched.map(({ name, version }) => `${name}=${version}`)
  await runTool('micromamba', ['create', '-y', '-p', from, ...source, ...wanted]).catch(cause => {
    throw new Error(`micromamba is needed to fetch Node and the C runtime for Windows: ${cause.message}.`, {
      cause,
    })
  })
  await copyApplication(folder, 'win32', 'x64')
  for (const { name, files, licence, into } of fetched) {
    for (const file of files) await cp(join(from, file), join(folder, into, file), { dereference: true })
    await cp(
      join(await cacheOf(name, from), 'info/licenses', licence),
      join(folder, into, `LICENSE-${name}.txt`),
    )
  }
  await cp(inProject('resources/package/windows'), folder, { recursive: true })
  await cp(inProject('resources/icons/icon.ico'), join(folder, 'icon.ico'))
}

/** Conda keeps a package's licence in its cache, not among the installed files. */
async function cacheOf(name: string, environment: string): Promise<string> {
  const records = join(environment, 'conda-meta')
  const record = (await readdir(records)).find(file => file.startsWith(`${name}-`)) ?? ''
  return JSON.parse(await readFile(join(records, record), 'utf8')).extracted_package_dir
}

export async function makeZip(folder: string, file: string): Promise<void> {
  const files: Record<string, Uint8Array> = {}
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name)
    if (entry.isFile()) files[relative(dirname(folder), path)] = await readFile(path)
  }
  await writeFile(file, zipSync(files))
}
