import { isAwaited } from '#shared/backups/awaited'
import { newId } from '#shared/base/ids'
import type { Input } from '#shared/contract/service'
import { put, unchanged } from '../cluster/etcd/txn'
import { keyspace, prefixEnd, type RestoreEpoch, type StoredTerminal } from '../data/keyspace'
import { restoreEpochIn } from '../data/replica'
import { instantOf } from '../platform/clock'
import type { Actor } from './audit-log'
import { editTill } from './till-record'
import type { Uses } from './uses'

/** Identifies the cluster since its last restore. */
interface Since {
  clusterId: string
  era: RestoreEpoch | undefined
}

const idOf = ({ clusterId, era: restoreEpoch }: Since) => restoreEpoch?.eraId ?? clusterId

/**
 * Whether a till may have issued numbers that appear only on printed documents. The numbers of a hosted terminal are
 * covered by its host.
 */
function needsPaper(till: StoredTerminal, since: Since): boolean {
  if (till.hostedBy || since.era?.handedIn.includes(till.terminalId)) return false
  if (till.comparedWith === undefined) return till.isPaperDue === true
  return isAwaited(till, since.clusterId) && till.paperReadIn !== idOf(since)
}

/**
 * The other tills whose journals are missing from a restored cluster. Empty while running tills are still submitting
 * their journals. `isDue` means that a till's last numbers still have to be read from printed documents.
 */
export function absentTills({ replica: { state, epoch }, terminalId }: Uses<'replica' | 'terminalId'>) {
  const restoreEpoch = restoreEpochIn(state)
  if (restoreEpoch && (restoreEpoch.round || restoreEpoch.clusterId !== epoch)) return []
  return [...state.terminals.values()]
    .filter(till => till.terminalId !== terminalId && !restoreEpoch?.handedIn.includes(till.terminalId))
    .map(till => ({ ...till, isDue: needsPaper(till, { era: restoreEpoch, clusterId: epoch }) }))
    .filter(({ isDue, gap, comparedWith }) => isDue || (gap && comparedWith !== epoch))
}

async function readTills({ connection, replica }: Uses<'connection' | 'replica'>) {
  const prefix = keyspace.terminal.prefix()
  const { kvs, clusterId } = await connection.range(prefix, prefixEnd(prefix))
  const tills = kvs.flatMap(({ key, value, modRevision }) => {
    const decoded = keyspace.terminal.decode(value)
    if (!decoded.ok || decoded.readOnly) return []
    const changed = (fields: Partial<StoredTerminal>) => ({
      compare: unchanged(key, modRevision),
      write: put(key, keyspace.terminal.encode({ ...decoded.value, ...fields })),
    })
    return { till: decoded.value, changed }
  })
  return { tills, since: { clusterId, era: restoreEpochIn(replica.state) } }
}

/** Records, for each other till that needs it, that its numbers were read from printed documents. */
export async function papersDue(
  options: Uses<'connection' | 'replica' | 'terminalId'>,
  gap?: StoredTerminal['gap'],
) {
  const { tills, since } = await readTills(options)
  return tills
    .filter(({ till }) => till.terminalId !== options.terminalId && needsPaper(till, since))
    .map(({ changed }) => changed({ paperReadIn: idOf(since), isPaperDue: undefined, gap }))
}

/** Like `papersDue`, but for this till. Applies if it joined after the restore and its numbers have not been entered. */
export async function ownPaperDue(
  options: Uses<'connection' | 'replica' | 'terminalId'>,
  skippedPapers: StoredTerminal['skippedPapers'],
) {
  const { tills, since } = await readTills(options)
  return tills
    .filter(({ till }) => till.terminalId === options.terminalId && till.ownPaperDueIn === since.clusterId)
    .map(({ changed }) => changed({ ownPaperDueIn: undefined, skippedPapers }))
}

/** Stops waiting for a till and the terminals that it hosts. @throws Refusal any refusal from `editTill` */
export async function giveUpTill(
  options: Uses<'connection' | 'replica' | 'auditLog'>,
  by: Actor,
  step: Input<'backups', 'giveUpTill'>,
): Promise<void> {
  await editTill(options, by, step, async host => {
    const { tills, since } = await readTills(options)
    const hosted = tills
      .filter(({ till }) => till.hostedBy === host.terminalId)
      .map(({ changed }) => changed({ comparedWith: undefined }))
    return {
      value: {
        ...host,
        comparedWith: undefined,
        isPaperDue: needsPaper(host, since) || undefined,
        isReentryDue: true,
      },
      compare: hosted.map(({ compare }) => compare),
      also: hosted.map(({ write }) => write),
      action: 'till-given-up',
      detail: {},
    }
  })
}

/**
 * Stops waiting for a till whose access has been revoked, and for the terminals that it hosts, now and after every
 * restore. If its journal is already missing, its printed documents are due, as for any till that is written off.
 */
export async function retireTill(
  options: Uses<'connection' | 'replica' | 'auditLog' | 'clock'>,
  by: Actor,
  terminalId: string | undefined,
): Promise<void> {
  const { tills, since } = await readTills(options)
  const own = tills.map(({ till }) => till).filter(till => (till.hostedBy ?? till.terminalId) === terminalId)
  if (terminalId && own.some(till => isAwaited(till, since.clusterId)))
    await giveUpTill(options, by, { operationId: newId(), terminalId })
  for (const one of own)
    await editTill(options, by, one, till => ({
      value: { ...till, comparedWith: undefined, revokedAt: instantOf(options.clock) },
      unrecorded: true,
    }))
}

/** Dismisses the reminder to re-enter an abandoned till's printed documents. @throws Refusal as `editTill` does */
export async function confirmReentry(...[options, by, step]: Parameters<typeof giveUpTill>): Promise<void> {
  await editTill(options, by, step, till => ({
    value: { ...till, isReentryDue: undefined },
    action: 'papers-entered-again',
    detail: {},
  }))
}
