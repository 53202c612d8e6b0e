import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { capture } from './child.mjs'
import { installDebian, mayInstall } from './debian.mjs'

/** `daemon` is there if the computer runs such a server already. `units` start it besides its service. */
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
]

/** Debian's packages ask this program whether they may start a service; the status 101 forbids it. */
const policy = '/usr/sbin/policy-rc.d'

const missingOf = ({ packages }) => Object.keys(packages).filter(name => !existsSync(packages[name]))

/**
 * As root on Debian, installs Exim, Dovecot and CUPS, which the long tests start by themselves. Their system services
 * start neither now nor with the computer. Without these programs the tests of email and of printers are skipped.
 */
export async function ensureServers() {
  const wanted = servers.filter(server => missingOf(server).length > 0)
  if (wanted.length === 0 || !mayInstall()) return
  const hasPolicy = existsSync(policy)
  // Somebody's own policy stays, and only one that forbids all these services will do.
  for (const { service } of hasPolicy ? wanted : [])
    if ((await capture(policy, [service, 'start'])).status !== 101) return
  const newServers = wanted.filter(({ daemon }) => !existsSync(daemon))
  if (!hasPolicy) writeFileSync(policy, '#!/bin/sh\nexit 101\n', { mode: 0o755 })
  try {
    // Exim would otherwise replace a mail server that the computer already has.
    if (!(await installDebian(...wanted.flatMap(missingOf), '--no-remove'))) return
    for (const { service, units } of newServers) {
      await capture('/usr/sbin/update-rc.d', [service, 'disable'])
      if (units.length > 0) await capture('systemctl', ['disable', ...units])
    }
  } finally {
    if (!hasPolicy) rmSync(policy)
  }
}
