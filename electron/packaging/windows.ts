import { cp, readdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import { zipSync } from 'fflate'
import { runTool } from '../cluster/local/obtain/run-tool'
import { runtimeFolder } from '../installation'
import { copyApplication, inProject } from './application'

const nodeVersion = '22.22.2'

/**
 * Fills `folder` with everything that a Windows computer needs, except etcd, which the first start downloads.
 * @param nodeFolder an unpacked Node for Windows; without it, micromamba fetches conda-forge's
 */
export async function layOutWindows(folder: string, nodeFolder?: string): Promise<void> {
  const from = nodeFolder ?? (await fetchNode(`${folder}-node`))
  await cp(join(from, 'node.exe'), join(folder, runtimeFolder, 'node.exe'), { dereference: true })
  await cp(join(from, 'LICENSE'), join(folder, runtimeFolder, 'LICENSE.node'), { dereference: true })
  await copyApplication(folder, 'win32', 'x64')
  await cp(inProject('resources/package/windows'), folder, { recursive: true })
  await cp(inProject('resources/icons/icon.ico'), join(folder, 'icon.ico'))
}

async function fetchNode(into: string): Promise<string> {
  const source = ['--override-channels', '-c', 'conda-forge', '--platform', 'win-64']
  await runTool('micromamba', ['create', '-y', '-p', into, ...source, `nodejs=${nodeVersion}`]).catch(
    cause => {
      throw new Error(
        `${cause.message}. Install micromamba, or name a Node for Windows with --windows-node.`,
        { cause },
      )
    },
  )
  // Conda keeps a package's licence in its cache, not among the installed files.
  const [record = ''] = (await readdir(join(into, 'conda-meta'))).filter(name => name.startsWith('nodejs-'))
  const cache = JSON.parse(await readFile(join(into, 'conda-meta', record), 'utf8')).extracted_package_dir
  await cp(join(cache, 'info/licenses/LICENSE'), join(into, 'LICENSE'))
  return into
}

export async function makeZip(folder: string, file: string): Promise<void> {
  const files: Record<string, Uint8Array> = {}
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name)
    if (entry.isFile()) files[relative(dirname(folder), path)] = await readFile(path)
  }
  await writeFile(file, zipSync(files))
}
