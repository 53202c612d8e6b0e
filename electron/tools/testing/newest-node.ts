import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { findOnPath } from '../../cluster/etcd/local/obtain/path-search'
import { runTool } from '../../platform/os/run-tool'

const kept = join(import.meta.dirname, '../../../node_modules/.cache/ticketcd/newest-node')

export const hasMicromamba = (await findOnPath('micromamba', process.env.PATH)) !== undefined

/** The path of the latest Node from conda-forge. Each call downloads it again. */
export async function newestNode(): Promise<string> {
  const node = join(kept, 'bin', 'node')
  await mkdir(dirname(kept), { recursive: true })
  const draft = await mkdtemp(`${kept}-draft-`)
  try {
    // Keep micromamba's caches in the draft folder, so that it leaves nothing in the user's home folder.
    const caches = { MAMBA_ROOT_PREFIX: join(draft, 'caches'), MAMBA_REGISTER_ENVS: 'false' }
    const wanted = ['--override-channels', '--channel=conda-forge', 'nodejs']
    await runTool('micromamba', ['create', '--yes', `--prefix=${join(draft, 'node')}`, ...wanted], {
      environment: { ...process.env, ...caches },
    })
    await rm(kept, { recursive: true, force: true })
    await rename(join(draft, 'node'), kept)
    return node
  } finally {
    await rm(draft, { recursive: true, force: true })
  }
}
