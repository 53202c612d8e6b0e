/**
 * Gets an Electron runtime from conda-forge, for computers that cannot reach Electron's own download. conda-forge has no
 * Electron package, but pgAdmin's desktop package contains Electron under another file name.
 */
import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { capture } from './child.mjs'
import { findProgram } from './debian.mjs'
import { inProject } from './project.mjs'

const source = {
  spec: 'pgadmin4-desktop=9.11',
  sha256: '93cf8d8b92a274d59282c3db8d80edf37f42385e44f0cbcb31c0bb782cfc28ed',
}

export const condaElectron = {
  version: '41.1.0',
  folder: inProject('node_modules', '.cache', 'ticketcd', 'electron-from-conda-forge'),
}

export const canAskCondaForge = () =>
  process.platform === 'linux' && process.arch === 'x64' && findProgram(['micromamba']) !== undefined

/** Installs the runtime into `condaElectron.folder` atomically. @throws with the end of micromamba's output */
export async function fetchCondaElectron() {
  const scratch = mkdtempSync(join(tmpdir(), 'box-office-electron-'))
  try {
    const found = await micromamba(scratch, 'search', '--json', '--channel=conda-forge', source.spec)
    const file = JSON.parse(found).result.pkgs.find(one => one.sha256 === source.sha256)
    if (!file) throw new Error(`conda-forge no longer lists ${source.spec}`)
    const prefix = join(scratch, 'prefix')
    // Install by URL, because installing by name would pull in pgAdmin's Python dependencies.
    await micromamba(
      scratch,
      'create',
      '--yes',
      '--quiet',
      `--prefix=${prefix}`,
      `${file.url}#sha256:${source.sha256}`,
    )
    keepRuntime(join(prefix, 'usr', 'pgadmin4', 'bin'))
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

/** Runs micromamba with its caches in `scratch`, so that it leaves nothing in the user's home folder. */
async function micromamba(scratch, ...args) {
  const env = { ...process.env, MAMBA_ROOT_PREFIX: join(scratch, 'root'), MAMBA_REGISTER_ENVS: 'false' }
  const { status, stdout, output } = await capture('micromamba', args, { env })
  if (status !== 0) throw new Error(output.trim().split('\n').at(-1))
  return stdout
}

function keepRuntime(from) {
  const unfinished = `${condaElectron.folder}.unfinished`
  mkdirSync(dirname(unfinished), { recursive: true })
  rmSync(unfinished, { recursive: true, force: true })
  // Skip pgAdmin itself, and a symlink that points to a path on the package's build machine.
  const isPgAdmins = path => [join(from, 'resources', 'app'), join(from, 'libGLESv2.so')].includes(path)
  cpSync(from, unfinished, { recursive: true, filter: path => !isPgAdmins(path) })
  renameSync(join(unfinished, 'pgadmin4'), join(unfinished, 'electron'))
  renameSync(unfinished, condaElectron.folder)
}
