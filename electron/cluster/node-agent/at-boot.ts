import { createHash } from 'node:crypto'
import { symlink } from 'node:fs/promises'
import { homedir } from 'node:os'
import { dirname } from 'node:path'
import { writeWhole } from '../../platform/files/write-whole'
import { applicationId } from '../../platform/installation'
import { platform } from '../../platform/os'
import { mkdir, rm } from '../../platform/os/file-system'

/** The last command-line argument passed to the node agent when the system starts it. */
export const byItself = '--by-itself'

/** The environment variables that the node agent needs to find etcd. Windows may not have loaded the user's profile at boot. */
const passedOn = /^(PATH|ETCD_BIN|TICKETCD_CACHE_DIR|ELECTRON_RUN_AS_NODE|(LOCAL)?APPDATA)$/i

/** Adds or removes this node agent's boot entry. Called at every start, so that the entry stays correct after an update. */
export async function startAtBoot(
  script: string,
  dataDir: string,
  subfolder: string,
  isWanted: boolean,
): Promise<void> {
  const variables = Object.entries(process.env).filter(([name]) => passedOn.test(name))
  const program = {
    // resources/package/installer/installer.nsh depends on this prefix.
    name: `ticketcd-keeper-${createHash('sha256').update(dataDir).digest('hex').slice(0, 8)}`,
    applicationId,
    node: process.execPath,
    script,
    args: [dataDir, subfolder, byItself],
    environment: Object.fromEntries(variables.map(([name, value = '']) => [name, value])),
  }
  const { path, link, text } = platform.autostart.entry(program, { environment: process.env, home: homedir })
  if (link) await rm(link, { force: true })
  if (!isWanted) return rm(path, { force: true })
  await mkdir(dirname(link ?? path), { recursive: true })
  await writeWhole(path, text)
  if (link) await symlink(path, link)
  await platform.autostart.allowBeforeSignIn()
}
