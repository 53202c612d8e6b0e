import type { Mutant } from './mutant'

/** These rules concern whole computers, so only a disaster can show that they are broken. */
export const disasterMutants: Record<string, Mutant> = {
  'no-hold-at-start': {
    breaks: 'a cluster that starts beside a second one begins to sell',
    disaster: { name: 'old-primary', rule: 'sold-at-start-up' },
    edit: {
      file: 'services/computers/second-cluster/rules.ts',
      right: '!ours.some(({ isSelling }) => isSelling)',
      wrong: 'false',
    },
  },
  'selling-cluster-held': {
    breaks: 'a selling cluster stops when it hears a second one',
    disaster: { name: 'two-clusters', rule: 'stopped-without-admin' },
    edit: {
      file: 'services/computers/second-cluster/rules.ts',
      right: 'isStarting && !isKept',
      wrong: '!isKept',
    },
  },
  'loser-keeps-selling': {
    breaks: 'a cluster that has given way still accepts sales',
    disaster: { name: 'two-clusters', rule: 'sold-after-giving-way' },
    edit: {
      file: 'application/startup/join-cluster.ts',
      right: 'status.current.secondCluster?.isStopped',
      wrong: 'false',
    },
  },
  'revoked-key-trusted': {
    breaks: 'a revoked computer counts as a second cluster',
    disaster: { name: 'stolen-copies', rule: 'stranger-trusted' },
    edit: { file: 'terminal/discovery/trust.ts', right: '!verdicts.includes(false)', wrong: 'true' },
  },
  'unknown-key-trusted': {
    breaks: 'anyone can vouch for an unknown key',
    disaster: { name: 'stolen-copies', rule: 'stranger-trusted' },
    edit: { file: 'terminal/discovery/trust.ts', right: 'userKeys?.has(userKey)', wrong: 'true' },
  },
  'restore-does-not-listen': {
    breaks: 'a restore goes ahead beside the running venue',
    disaster: { name: 'old-primary', rule: 'restored-beside-venue' },
    edit: {
      file: 'services/backups/restoring/running-elsewhere.ts',
      right: 'computers.length > 0',
      wrong: 'false',
    },
  },
  'founder-renumbered': {
    breaks: 'the till that founded the venue rejoins as a new till',
    disaster: { name: 'old-primary', rule: 'number-changed' },
    edit: {
      file: 'services/backups/restoring/identity.ts',
      right: 'other === last',
      wrong: "other === last || other === ''",
    },
  },
  'erasure-ignores-doubt': {
    breaks: 'customers are erased while the date is in doubt',
    disaster: { name: 'only-clock', rule: 'erased-early' },
    edit: {
      file: 'services/customers/retention.ts',
      right: 'trustedNowMs(await readDateSources(connection, parts.clock))',
      wrong: 'parts.clock.now()',
    },
  },
  'pruning-ignores-doubt': {
    breaks: 'journals are pruned while the date is in doubt',
    disaster: { name: 'only-clock', rule: 'pruned-early' },
    edit: {
      file: 'services/backups/changes/upkeep.ts',
      right: 'trustedNowMs(options)',
      wrong: 'options.clock.now()',
    },
  },
  'jump-unnoticed': {
    breaks: 'a clock that jumps is trusted',
    disaster: { name: 'only-clock', rule: 'erased-early' },
    edit: { file: 'terminal/watch-date.ts', right: 'Math.abs(byMs) <= toleratedMs', wrong: 'true' },
  },
  'gap-unnoticed': {
    breaks: 'a computer that starts years later is trusted',
    disaster: { name: 'only-clock', rule: 'erased-early' },
    edit: { file: 'terminal/trusted-date.ts', right: 'gapMs > longestGapMs', wrong: 'false' },
  },
  'clock-not-outvoted': {
    breaks: 'a computer dates its sales by its own clock',
    disaster: { name: 'one-clock-of-three', rule: 'wrong-date' },
    edit: {
      file: 'terminal/venue-clock.ts',
      right: 'computer.now() + currentVote().offsetMs',
      wrong: 'computer.now()',
    },
  },
}
