import { mkdtemp, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { UpdateProblem } from '#shared/tills/updates-contract'
import { commandIn, programName } from '../../../platform/installation'
import { installedVersions } from '../../../platform/installation/versions'
import { platform } from '../../../platform/os'
import { mkdir, rename, rm } from '../../../platform/os/file-system'
import { runTool } from '../../../platform/os/run-tool'
import { fetchFile } from './source'

export interface Update {
  source: string
  version: string
  name: string
  sha256: string
}

/** Keep the new version, plus the previous one in case of a rollback. */
const versionsKept = 2
const draftLastsMs = 24 * 3_600_000

/**
 * Unpacks an update into its own folder under `versionsDir`. A single rename activates it, so a power cut cannot leave a
 * partial version, and the running version's files are never touched.
 * @param whyNotNow checked before the download and again before the rename
 */
export async function installUpdate(
  { source, version, name, sha256 }: Update,
  versionsDir: string,
  whyNotNow: () => UpdateProblem | undefined,
): Promise<UpdateProblem | undefined> {
  // Another till on this computer may already have installed this version.
  if (whyNotNow() || (await installedVersions(versionsDir)).includes(version)) return whyNotNow()
  await mkdir(versionsDir, { recursive: true, mode: 0o700 })
  const draft = await mkdtemp(join(versionsDir, 'draft-'))
  try {
    if ((await fetchFile(source, name, join(draft, name))) !== sha256) return 'damaged'
    await runTool(platform.locations.tar, ['-xf', name, '--no-same-owner'], { cwd: draft })
    const [node, script] = commandIn(join(draft, programName))
    if ((await runTool(node, [script, '--version'], { timeoutMs: 60_000 })).trim() !== version)
      return 'failed'
    if (whyNotNow()) return whyNotNow()
    await rename(join(draft, programName), join(versionsDir, version))
    return undefined
  } finally {
    // A virus scanner may lock a file. A leftover folder only wastes space.
    await Promise.allSettled([draft, ...(await outdatedIn(versionsDir))].map(removeFolder))
  }
}

/** Older versions, and drafts left by tills that stopped during an installation. A recent draft may belong to another till. */
async function outdatedIn(versionsDir: string): Promise<string[]> {
  const names = (await installedVersions(versionsDir)).slice(versionsKept)
  for (const name of await readdir(versionsDir)) {
    const draft = name.startsWith('draft-') && (await stat(join(versionsDir, name)).catch(() => undefined))
    if (draft && Date.now() - draft.mtimeMs > draftLastsMs) names.push(name)
  }
  return names.map(name => join(versionsDir, name))
}

/** Electron's file functions treat a package's `app.asar` as a folder, and cannot delete it. */
function removeFolder(folder: string): Promise<unknown> {
  return process.versions.electron
    ? runTool('rm', ['-rf', '--', folder])
    : rm(folder, { recursive: true, force: true })
}
