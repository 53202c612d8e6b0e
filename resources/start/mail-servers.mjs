import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { capture } from './child.mjs'
import { installDebian, mayInstall } from './debian.mjs'

const servers = [
  { service: 'exim4', program: '/usr/sbin/exim4', debianPackage: 'exim4-daemon-light' },
  { service: 'dovecot', program: '/usr/lib/dovecot/imap', debianPackage: 'dovecot-imapd' },
]

/** Debian's packages ask this program whether they may start a service; the status 101 forbids it. */
const policy = '/usr/sbin/policy-rc.d'

/**
 * As root on Debian, installs Exim and Dovecot, which the tests of e-mail start by themselves. Their system services
 * start neither now nor with the computer. Without the two programs those tests are skipped.
 */
export async function ensureMailServers() {
  const missing = servers.filter(({ program }) => !existsSync(program))
  if (missing.length === 0 || !mayInstall()) return
  const hasPolicy = existsSync(policy)
  // Somebody's own policy stays, and only one that forbids both services will do.
  for (const { service } of hasPolicy ? missing : [])
    if ((await capture(policy, [service, 'start'])).status !== 101) return
  const hasDovecot = existsSync('/usr/sbin/dovecot')
  if (!hasPolicy) writeFileSync(policy, '#!/bin/sh\nexit 101\n', { mode: 0o755 })
  try {
    // Exim would otherwise replace a mail server that the computer already has.
    if (!(await installDebian(...missing.map(one => one.debianPackage), '--no-remove'))) return
    for (const { service } of missing)
      if (service !== 'dovecot' || !hasDovecot) await capture('/usr/sbin/update-rc.d', [service, 'disable'])
    await capture('systemctl', ['disable', 'exim4-base.timer'])
  } finally {
    if (!hasPolicy) rmSync(policy)
  }
}
