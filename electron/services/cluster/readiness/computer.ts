import { readFile } from 'node:fs/promises'
import type { Computer } from '#shared/cluster/readiness-contract'
import { runTool } from '../../../cluster/local/obtain/run-tool'
import { freeBytes } from '../../../files/free-bytes'
import { diskWanted } from './till-checks'

/** What a system tool prints; nothing if it is missing or fails. */
const ask = (tool: string, ...args: string[]) =>
  runTool(tool, args, { timeoutMs: 5_000 }).then(
    answer => answer.trim(),
    () => '',
  )

/** Reads this computer's settings. It needs no special rights, and sends nothing over the network. */
export async function lookAtComputer(dataDir: string): Promise<Computer> {
  const [free, clock, firewall] = await Promise.all([
    freeBytes(dataDir),
    ask('timedatectl', 'show', '--property=NTPSynchronized', '--value'),
    findFirewall(),
  ])
  return { isClockSet: clock === 'yes', freeBytes: free, hasRoom: free >= diskWanted.enough, firewall }
}

/** The ports are drawn at the first invitation, so the commands name the other till's address instead. */
async function findFirewall(): Promise<Computer['firewall']> {
  if (process.platform !== 'linux')
    return { name: process.platform === 'win32' ? 'Windows' : 'macOS', program: process.execPath }
  if ((await ask('systemctl', 'is-active', 'firewalld')) === 'active')
    return {
      name: 'firewalld',
      command: 'sudo firewall-cmd --permanent --zone=trusted --add-source=<IP> && sudo firewall-cmd --reload',
    }
  if (/^ENABLED=yes/m.test(await readFile('/etc/ufw/ufw.conf', 'utf8').catch(() => '')))
    return { name: 'ufw', command: 'sudo ufw allow from <IP> proto tcp' }
  if ((await ask('systemctl', 'is-active', 'nftables')) === 'active')
    return { name: 'nftables', command: 'sudo nft insert rule inet filter input ip saddr <IP> accept' }
  return undefined
}
