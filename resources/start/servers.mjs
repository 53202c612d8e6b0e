import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { capture } from './child.mjs'
import { installDebian, mayInstall } from './debian.mjs'

/**
 * The `daemon` path exists if such a server is installed. `units` lists the other systemd units that can start the
 * server, besides its service.
 */
const servers = [
  {
    service: 'exim4',
    daemon: '/usr/sbin/exim4',
    units: ['exim4-base.timer'],
    packages: { 'exim4-daemon-light': '/usr/sbin/exim4' },
  },
  {
    service: 'dovecot',
    daemon: '/usr/sbin/dovecot',
    units: [],
    packages: { 'dovecot-imapd': '/usr/lib/dovecot/imap' },
  },
  {
    service: 'cups',
    daemon: '/usr/sbin/cupsd',
    units: ['cups.service', 'cups.socket', 'cups.path'],
    packages: { 'cups-daemon': '/usr/sbin/cupsd', 'cups-client': '/usr/sbin/lpadmin' },
  },
  {
    service: 'caddy',
    daemon: '/usr/bin/caddy',
    units: ['caddy.service'],
    packages: { caddy: '/usr/bin/caddy' },
  },
]

/** Debian's packages ask this program for permission to start a service. Exit status 101 forbids it. */
const policy = '/usr/sbin/policy-rc.d'

const missingOf = ({ packages }) => Object.keys(packages).filter(name => !existsSync(packages[name]))

/**
 * As root on Debian, installs Exim, Dovecot, CUPS and Caddy, which the long tests start themselves. Their system services
 * are not started, either now or at boot. Without these programs, the email, printer and proxy tests are skipped.
 */
export async function ensureServers() {
  const wanted = servers.filter(server => missingOf(server).length > 0)
  if (wanted.length === 0 || !mayInstall()) return
  const hasPolicy = existsSync(policy)
  // Leave an existing policy in place, and continue only if it forbids all these services.
  for (const { service } of hasPolicy ? wanted : [])
    if ((await capture(policy, [service, 'start'])).status !== 101) return
  const newServers = wanted.filter(({ daemon }) => !existsSync(daemon))
  if (!hasPolicy) writeFileSync(policy, '#!/bin/sh\nexit 101\n', { mode: 0o755 })
  try {
    // Without `--no-remove`, Exim would replace any mail server that the computer already has.
    if (!(await installDebian(...wanted.flatMap(missingOf), '--no-remove'))) return
    for (const { service, units } of newServers) {
      await capture('/usr/sbin/update-rc.d', [service, 'disable'])
      if (units.length > 0) await capture('systemctl', ['disable', ...units])
    }
  } finally {
    if (!hasPolicy) rmSync(policy)
  }
}
