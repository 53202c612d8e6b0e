import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { capture } from './child.mjs'
import { say } from './project.mjs'

/** The path of the first of these programs that is on the PATH. */
export function findProgram(candidates) {
  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean)
  return candidates.flatMap(name => folders.map(folder => join(folder, name))).find(existsSync)
}

const onDebian = existsSync('/etc/debian_version')
export const mayInstall = () => onDebian && process.getuid() === 0

/**
 * Installs packages if run as root on Debian; otherwise prints instructions.
 * @returns {Promise<boolean>} whether the packages were installed
 */
export async function installDebian(...packages) {
  const command = `apt-get install --no-install-recommends ${packages.join(' ')}`
  if (!mayInstall()) {
    const how = onDebian ? `sudo ${command}` : 'Install it'
    say(`${packages[0]} is missing. ${how}, then run this again.`)
    return false
  }
  say(`Installing ${packages[0]} with apt-get.`)
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  // An outdated package list may refer to files that are no longer on the mirror.
  await capture('apt-get', ['update'], { env })
  const { status, output } = await capture('apt-get', [...command.split(' ').slice(1), '--yes'], { env })
  if (status !== 0) say(`${command} failed: ${output.trim().split('\n').at(-1)}`)
  return status === 0
}
