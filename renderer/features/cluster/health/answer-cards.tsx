import {
  ArchiveRestore,
  CircleCheck,
  CircleX,
  Clock3,
  HardDrive,
  type LucideIcon,
  Server,
} from 'lucide-react'
import { stoppedPhases } from '#shared/base/stopped-phases'
import type { ClusterHealth } from '#shared/cluster/contract'
import { useComputers } from '../../../stores/computers'
import { useTerminal, useTimeZone } from '../../../stores/terminal'
import { classes } from '../../../ui/classes'
import { healthText } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import {
  canSell,
  type HealthAnswer,
  howLongConfirmed,
  howLongSpace,
  lastBackup,
  whatMayFail,
} from './answers'
import { inComputers } from './venue-answers'

const grounds: Record<HealthAnswer['tone'], string> = {
  neutral: 'border-line bg-surface',
  accent: 'border-line bg-surface',
  ok: 'border-line bg-surface',
  warn: 'border-warn-line bg-warn-soft',
  danger: 'border-danger-line bg-danger-soft',
}

const inks: Record<HealthAnswer['tone'], string> = {
  neutral: 'text-ink-soft',
  accent: 'text-accent',
  ok: 'text-ok',
  warn: 'text-warn',
  danger: 'text-danger',
}

/** One card for each key question about the cluster's readiness, with the answer and its evidence. */
export function AnswerCards({ health }: { health: ClusterHealth }) {
  const phase = useTerminal(state => state.status?.phase)
  const nodesAt = useTerminal(state => state.status?.nodesAt?.terminalId)
  const now = useNow(1_000)
  const timeZone = useTimeZone()
  const topology = useComputers(state => state.topology)
  const ofNodes = {
    sells: canSell(health, phase, now),
    mayFail: whatMayFail(health, nodesAt),
    backup: lastBackup(health, now, timeZone),
  }
  const { sells, mayFail, backup } = inComputers(ofNodes, topology, timeZone)
  const isStopped = sells.tone === 'danger' || (phase !== undefined && stoppedPhases.includes(phase))
  return (
    <section aria-label={healthText.answers} className="grid shrink-0 grid-cols-5 gap-2.5">
      <AnswerCard answer={sells} Icon={sells.tone === 'danger' ? CircleX : CircleCheck} isFirst />
      <AnswerCard answer={mayFail} Icon={Server} />
      <AnswerCard answer={howLongConfirmed(health, isStopped)} Icon={Clock3} />
      <AnswerCard answer={howLongSpace(health, phase)} Icon={HardDrive} />
      <AnswerCard answer={backup} Icon={ArchiveRestore} />
    </section>
  )
}

function AnswerCard({ answer, Icon, isFirst }: { answer: HealthAnswer; Icon: LucideIcon; isFirst?: true }) {
  const { question, value, evidence, tone } = answer
  return (
    <div
      className={classes(
        'flex min-h-28 flex-col gap-1 rounded-card border px-3.5 py-3 shadow-raised',
        isFirst && tone === 'ok' ? 'border-ok-line bg-ok-soft' : grounds[tone],
      )}
    >
      <h2 className="flex items-center gap-1.5 text-ink-soft text-meta">
        <Icon size={14} aria-hidden className={classes('shrink-0', inks[tone])} />
        {question}
      </h2>
      <p className={classes('text-figure', (isFirst || tone === 'warn' || tone === 'danger') && inks[tone])}>
        {value}
      </p>
      <p className="text-ink-soft text-meta">{evidence}</p>
    </div>
  )
}
