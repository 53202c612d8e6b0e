import { readFile } from 'node:fs/promises'
import type { OsChecks } from '../model'
import { askTool } from '../run-tool'

export const checks: OsChecks = {
  async isClockSynchronised() {
    const answer = await askTool('timedatectl', 'show', '--property=NTPSynchronized', '--value')
    return answer === 'yes' || answer === 'no' ? answer === 'yes' : 'unknown'
  },

  /** Ports are not chosen until the first invitation, so the commands allow the other till's address instead of a port. */
  async firewall() {
    const firewalld = await askTool('systemctl', 'is-active', 'firewalld')
    if (firewalld === 'active')
      return {
        name: 'firewalld',
        command:
          'sudo firewall-cmd --permanent --zone=trusted --add-source=<IP> && sudo firewall-cmd --reload',
      }
    if (/^ENABLED=yes/m.test(await readFile('/etc/ufw/ufw.conf', 'utf8').catch(() => '')))
      return { name: 'ufw', command: 'sudo ufw allow from <IP> proto tcp' }
    const nftables = await askTool('systemctl', 'is-active', 'nftables')
    if (nftables === 'active')
      return { name: 'nftables', command: 'sudo nft insert rule inet filter input ip saddr <IP> accept' }
    return firewalld && nftables ? 'open' : 'unknown'
  },
}
