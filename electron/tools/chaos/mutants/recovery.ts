import { allTillsOn, oneTillAway } from './hunting'
import type { Mutant } from './mutant'

const recovery = 'services/backups/recovery'

/** These rules are enforced in the till's own code, so wrapping the connection cannot break them. */
export const recoveryMutants: Record<string, Mutant> = {
  'kind-stays-away': {
    breaks: 'customers’ addresses do not come back after a restore',
    hunting: allTillsOn,
    edit: {
      file: 'services/backups/changes/change.ts',
      right: "comesBack(key) === 'never'",
      wrong: "comesBack(key) === 'never' || key.startsWith('email:')",
    },
  },
  'replay-out-of-order': {
    breaks: 'changes are replayed newest first',
    hunting: allTillsOn,
    edit: {
      file: `${recovery}/replay.ts`,
      right: 'inReplayOrder(await handedChanges(connection))',
      wrong: '(await handedChanges(connection)).reverse()',
    },
  },
  'selling-in-recovery': {
    breaks: 'tills sell while changes come back',
    hunting: allTillsOn,
    edit: {
      file: `${recovery}/index.ts`,
      right: 'gated(withLocks(noted, replica), gate)',
      wrong: 'withLocks(noted, replica)',
    },
  },
  'backup-keys-believed': {
    breaks: 'the API takes the keys of the backup while changes come back',
    hunting: allTillsOn,
    edit: { file: 'services/api/service.ts', right: 'options.recovery.isUnderWay.state()', wrong: 'false' },
  },
  'erased-person-returns': {
    breaks: 'a replay leaves out the writes that erase a person',
    hunting: allTillsOn,
    edit: {
      file: `${recovery}/verdict.ts`,
      right: "those('alone', 'with-trail')",
      wrong: "those('alone', 'with-trail').filter(({ erases }) => !erases)",
    },
  },
  'journal-keeps-erased': {
    breaks: 'a till’s journal keeps the names of erased people',
    hunting: allTillsOn,
    edit: {
      file: 'services/backups/changes/upkeep.ts',
      right: 'withoutForgotten(line, forgotten)',
      wrong: 'line',
    },
  },
  'replay-without-compare': {
    breaks: 'a change is replayed although its keys are not as it found them',
    hunting: oneTillAway,
    edit: {
      file: `${recovery}/verdict.ts`,
      right: 'fingerprint(key, lasting(key, keys.get(key))) === was',
      wrong: 'true',
    },
  },
  'conflict-unlisted': {
    breaks: 'a change that cannot come back is not listed',
    hunting: oneTillAway,
    edit: { file: `${recovery}/replay.ts`, right: "verdict.is === 'conflict'", wrong: 'false' },
  },
  'no-locks': {
    breaks: 'what an open change is about can still be written',
    hunting: oneTillAway,
    edit: { file: 'data/replica/locks.ts', right: 'keys.map(key => [key, lockOn(key)])', wrong: '[]' },
  },
  'stored-answer-believed': {
    breaks: 'the API repeats its confirmation of an order that a restore has lost',
    hunting: oneTillAway,
    edit: { file: 'services/api/stored-answer.ts', right: 'outcome?.refusal || !orderId', wrong: 'true' },
  },
  'call-id-drawn-anew': {
    breaks: 'a repeated call of the API gets a new id where a restore has lost its answer',
    hunting: oneTillAway,
    edit: { file: 'services/api/calls.ts', right: 'v5.URL', wrong: 'crypto.randomUUID()' },
  },
}
