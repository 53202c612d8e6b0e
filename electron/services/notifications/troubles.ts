import { oldBackupMs } from '#shared/backups/backups'
import { isLeftOpen } from '#shared/drawers/shift'
import type { PrintStatus } from '#shared/paper/contract'
import { mayCall, type Role } from '#shared/users/roles'
import { type ReplicaState, settingOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { dayAt } from '../../terminal/venue-day'
import { aheadMs, minuteMs, type NotificationCause } from './cause'
import { type Deliver, forAll } from './deliver'

/** A current problem. */
export interface ProblemNotification extends Pick<NotificationCause, 'id' | 'news'> {
  /** Stays the same for as long as the problem lasts. Defaults to `id`. */
  about?: string
  /** Checked just before anyone is notified. */
  isStillSo?(): Promise<boolean>
}

/** For each problem, the lowest role to notify and how long to wait first. Most problems are fixed straight away. */
const rules: Partial<
  Record<NotificationCause['news']['is'], { role: Exclude<Role, 'customer'>; afterMs: number }>
> = {
  'paper-out': { role: 'cashier', afterMs: minuteMs },
  'till-offline': { role: 'cashier', afterMs: minuteMs },
  'shift-open': { role: 'manager', afterMs: 10 * minuteMs },
  'backup-old': { role: 'admin', afterMs: 10 * minuteMs },
}

/** Notifies staff of persistent problems. Cashiers are only notified on screen. */
export function followTroubles({ replica, clock }: Uses<'replica' | 'clock'>, deliver: Deliver) {
  let known = new Map<string, { sinceMs: number; isTold: boolean }>()
  return {
    async look(troubles: readonly ProblemNotification[], nowMs: number): Promise<void> {
      const lasting = troubles.map(trouble => {
        const about = trouble.about ?? trouble.id
        return { trouble, about, seen: known.get(about) ?? { sinceMs: clock.monotonic(), isTold: false } }
      })
      known = new Map(lasting.map(({ about, seen }) => [about, seen]))
      for (const { trouble, seen } of lasting) {
        const { id, news, isStillSo } = trouble
        const rule = rules[news.is]
        if (!rule || seen.isTold || clock.monotonic() - seen.sinceMs < rule.afterMs) continue
        if (isStillSo && !(await isStillSo())) continue
        const causes = [{ id, news, lapsesMs: nowMs + aheadMs }]
        const staff = [...replica.state.staff.values()].filter(({ role }) => mayCall(rule.role, role))
        seen.isTold = await forAll(staff, ({ username, role }) =>
          deliver({ username, causes, isOnScreenOnly: !mayCall('manager', role) }),
        )
      }
    },
  }
}

/** This till's printer. */
export interface PrinterMonitor {
  desk: { readonly current: PrintStatus }
  look(): Promise<PrintStatus['printer']>
}

/** The cause is identified by the first job that ran out of paper, even after a restart. */
export function paperTroubles(
  paper: PrinterMonitor,
  terminalId: string,
  today: string,
): ProblemNotification[] {
  const { printer, jobs } = paper.desk.current
  if (printer.state !== 'out-of-paper') return []
  const stuck = jobs
    .filter(({ problem }) => problem === 'out-of-paper')
    .sort((a, b) => a.at.localeCompare(b.at))
  return [
    {
      id: `paper-out.${terminalId}.${today}.${stuck[0]?.jobId ?? ''}`,
      about: 'paper',
      news: { is: 'paper-out', terminalId },
      isStillSo: async () => (await paper.look()).state === 'out-of-paper',
    },
  ]
}

/** Finds problems with shifts and backups, using the same rules as the pre-opening checks. A demo needs no backup. */
export function venueTroubles(state: ReplicaState, nowMs: number): ProblemNotification[] {
  const demo = settingOf(state, 'demo')
  const today = dayAt(state, nowMs)
  const troubles = [...state.drawers.values()].flatMap((drawer): ProblemNotification[] => {
    if (!isLeftOpen(drawer, today) || (demo && drawer.shift.openedAt < demo.asOf)) return []
    const { day, number } = drawer.shift
    return [{ id: `shift-open.${day}.${number}`, news: { is: 'shift-open', drawer: drawer.number, day } }]
  })
  const { takenAt } = settingOf(state, 'backup') ?? {}
  const since = takenAt ?? [...state.terminals.values()].map(({ enrolledAt }) => enrolledAt).sort()[0]
  if (!demo && since && nowMs - Date.parse(since) > oldBackupMs)
    troubles.push({ id: `backup-old.${Date.parse(since)}`, news: { is: 'backup-old', takenAt } })
  return troubles
}
