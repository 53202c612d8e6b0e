import { isDiskPhase } from '#shared/base/stopped-phases'
import type { TerminalStatus } from '#shared/base/system-contract'
import type { ClusterHealth } from '#shared/cluster/contract'
import { quorumOf } from '#shared/cluster/quorum'
import { isMakingRoom, littleLeft, ordersIn, spaceLeft } from '#shared/cluster/space-left'
import type { Tone } from '../../../ui/chip'
import { dayAndTime, timeOfDay } from '../../../ui/dates'
import { duration } from '../../../ui/text'
import { healthText } from '../../../ui/text/later'

/** A question that an admin asks before a performance, with a short answer and its evidence. */
export interface HealthAnswer {
  question: string
  value: string
  evidence: string
  tone: Tone
}

const minuteMs = 60_000
const hourMs = 60 * minuteMs
const dayMs = 24 * hourMs
/** A forecast beyond this many days is too uncertain to give as a figure. */
const forYearsDays = 3 * 365
/** Backups are hourly while a till runs its own cluster, and at least daily otherwise. */
export const oldBackupMs = 26 * hourMs
/** A till writes every few seconds, so a write older than this is stale. */
const oldWriteMs = 10_000
/** A cashier notices confirmations slower than this. */
const slowConfirmationMs = 250

/** @param phase this till's phase, as shown in the status chip */
export function canSell(
  health: ClusterHealth,
  phase: TerminalStatus['phase'] | undefined,
  now: number,
): HealthAnswer {
  const { question, ...text } = healthText.canSell
  const no = (evidence: string): HealthAnswer => ({ question, value: text.no, evidence, tone: 'danger' })
  const { answering, voters, needed } = quorumOf(health.nodes)
  const { lastWrite } = health
  if (isMakingRoom(health.task) && (phase === 'no-quorum' || phase === 'electing' || phase === 'full'))
    return { question, value: text.soon, evidence: text.makingRoom, tone: 'warn' }
  if (phase === 'no-quorum') {
    // This till cannot check nodes for which it has no address.
    if (health.nodes.some(({ endpoint }) => endpoint === undefined)) return no(text.notReached)
    return no(answering < needed ? text.noQuorum(answering, voters, needed) : text.unconfirmed)
  }
  if (phase === 'kept-out' || phase === 'full' || phase === 'corrupt' || phase === 'refused')
    return no(text[phase])
  if (isDiskPhase(phase)) return no(`${healthText.ownDisk[phase].says}.`)
  if (phase === 'electing' || phase === 'recovering')
    return { question, value: text.soon, evidence: text[phase], tone: 'warn' }
  if (!lastWrite) return { question, value: text.soon, evidence: text.unknown, tone: 'neutral' }
  const ago = agoText(lastWrite.at, now)
  if (now - Date.parse(lastWrite.at) > oldWriteMs)
    return { question, value: text.notKnown, evidence: text.tooOld(ago), tone: 'warn' }
  const evidence = text.confirmed(lastWrite.ms, ago)
  return { question, value: text.yes, evidence, tone: 'ok' }
}

/** @param nodesAt the till that runs the nodes */
export function whatMayFail(health: ClusterHealth, nodesAt?: string): HealthAnswer {
  const { question, ...text } = healthText.mayFail
  const { voters: all, answering, needed } = quorumOf(health.nodes)
  const { computers, nodes } = health.mayFail
  const on = computersOf(health)
  const asked = health.nodes.filter(({ endpoint }) => endpoint !== undefined).length
  if (asked < health.nodes.length)
    return {
      question,
      value: text.unknown,
      evidence: text.asked(asked, health.nodes.length),
      tone: 'neutral',
    }
  if (nodes < 0 || (all > 1 && nodes === 0)) {
    const value = answering < all ? text.down(all - answering) : text.nothingMore
    return { question, value, evidence: text.needed(needed, all), tone: nodes < 0 ? 'danger' : 'warn' }
  }
  if (on === 1)
    return {
      question,
      value: nodes === 0 ? text.nothing : text.nodes(nodes),
      evidence: nodesAt === undefined ? text.together(all) : text.withTill(all, nodesAt),
      tone: 'neutral',
    }
  return {
    question,
    value: computers === 0 ? text.nodes(nodes) : text.computers(computers),
    evidence: text.spread(all, on, needed),
    tone: computers === 0 ? 'neutral' : 'ok',
  }
}

/** The number of computers that the nodes run on, as far as is known. */
export const computersOf = ({ nodes }: ClusterHealth): number =>
  new Set(nodes.map(({ computer, name }) => computer ?? name)).size

export function howLongConfirmed({ confirmation }: ClusterHealth, isStopped: boolean): HealthAnswer {
  const { question, unknown, unknownWhy, stopped, stoppedWhy, evidence } = healthText.confirmation
  if (isStopped) return { question, value: stopped, evidence: stoppedWhy, tone: 'danger' }
  if (!confirmation) return { question, value: unknown, evidence: unknownWhy, tone: 'neutral' }
  const { medianMs, slowMs } = confirmation
  return {
    question,
    value: duration(medianMs),
    evidence: evidence(slowMs),
    tone: medianMs > slowConfirmationMs ? 'warn' : 'ok',
  }
}

export function howLongSpace(
  { space, nodes, diskFreeBytes = 0 }: ClusterHealth,
  phase?: TerminalStatus['phase'],
): HealthAnswer {
  const { question, ...text } = healthText.space
  const { usedBytes, fileBytes = 0, quotaBytes, growthPerDayBytes } = space
  const unknown = (evidence: string): HealthAnswer => ({
    question,
    value: text.unknown,
    evidence,
    tone: 'neutral',
  })
  if (phase === 'disk-full')
    return { question, value: text.none, evidence: `${healthText.ownDisk[phase].says}.`, tone: 'danger' }
  if (usedBytes === undefined)
    return unknown(nodes.some(({ answers }) => answers) ? healthText.notTold : text.silent)
  if (quotaBytes === undefined) return unknown(text.used(usedBytes))
  // File size counts towards the quota. Old revisions can fill the files even when little of the space is in use.
  const takenBytes = Math.max(usedBytes, fileBytes)
  const used = text.usedOf(takenBytes, quotaBytes)
  const ofFile = usedBytes < 0.9 * fileBytes && text.file(fileBytes, quotaBytes, usedBytes)
  const little = littleLeft(space)
  // The alarm stays active briefly after the quota is raised.
  if (little !== undefined && nodes.some(({ findings }) => findings.some(({ is }) => is === 'full')))
    return { question, value: text.none, evidence: ofFile || used, tone: 'danger' }
  const left = Math.max(0, quotaBytes - takenBytes)
  const roomFor = `${used} ${text.roomFor(ordersIn(left))}`
  if (little !== undefined) {
    const evidence = space.endsWithDisk ? `${healthText.disk.says(diskFreeBytes)}.` : ofFile || roomFor
    return { question, value: text.free(little), evidence, tone: 'warn' }
  }
  const lasts = spaceLeft(space)
  if (!lasts || growthPerDayBytes === undefined)
    return { question, value: text.free(left / quotaBytes), evidence: roomFor, tone: 'ok' }
  return {
    question,
    value: lasts.days >= forYearsDays ? text.steady : text.days(lasts.days),
    evidence: `${used} ${text.growth(growthPerDayBytes)}`,
    tone: lasts.isShort ? 'warn' : 'ok',
  }
}

export function lastBackup(
  { lastBackup, nextBackupAt, backupsFail, dataErrors, stickAt }: ClusterHealth,
  now: number,
  timeZone: string,
): HealthAnswer {
  const { question, ...text } = healthText.backup
  if (!lastBackup)
    return nextBackupAt
      ? {
          question,
          value: text.soon,
          evidence: text.soonWhy(timeOfDay(nextBackupAt, timeZone)),
          tone: 'neutral',
        }
      : { question, value: text.none, evidence: `${text.noneWhy}.`, tone: 'warn' }
  const { takenAt, bytes } = lastBackup
  return {
    question,
    value: agoText(takenAt, now),
    evidence: text.evidence(
      sentenceStart(dayAndTime(takenAt, now, timeZone)),
      bytes,
      stickAt && dayAndTime(stickAt, now, timeZone),
    ),
    tone:
      backupsFail || dataErrors?.by === 'backup' || now - Date.parse(takenAt) > oldBackupMs ? 'warn' : 'ok',
  }
}

const sentenceStart = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)

/** `now`, or `12 s ago`. */
export function agoText(at: string, now: number): string {
  const ms = Math.min(now - Date.parse(at), 365 * dayMs)
  // Round ages down to whole units, as on the Backups page.
  const unitMs = [dayMs, hourMs].find(unit => ms >= 2 * unit) ?? (ms < minuteMs ? 1 : minuteMs)
  return ms < 1_500 ? healthText.now : healthText.ago(ms - (ms % unitMs))
}
