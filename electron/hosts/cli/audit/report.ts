import { leftOpenIn, statusOf } from '#shared/backups/left-open'
import { formatMoney } from '#shared/base/money'
import type { ComparedTerminals } from '#shared/cluster/integrity-check-contract'
import { leftOpenText } from '#shared/languages/en/backups/left-open'
import { integrityCheckText } from '#shared/languages/en/cluster/integrity-check'
import type { AuditResult } from '../../../checks/audit/audit-keyspace'
import type { AuditViolation } from '../../../checks/audit/rule'
import { sentences } from '../../../checks/audit/rules'
import type { Invocation } from '../command'

/** The maximum number of violations shown per rule; `--json` lists them all. */
const shownPerRule = 20

/** The human-readable report: what was checked, then the violations of each rule. */
export function reportLines(result: AuditResult): string[] {
  const { revision, keys, seconds, orders, claims, kept, violations } = result
  const checked =
    `Read ${counted(keys, 'key')} at revision ${revision}: ${counted(orders, 'order')}, ` +
    `${counted(claims, 'claim')}, ${counted(sentences.size, 'rule')}, in ${seconds.toFixed(1)} s.`
  const money = Object.entries(kept).map(([currency, minor]) => formatMoney(minor, currency))
  const read =
    money.length > 0 ? [checked, `Payments less the refunds paid come to ${money.join(' and ')}.`] : [checked]
  const open = [...leftOpenLines(result), ...(result.isHalfFilled ? ['', integrityCheckText.halfFilled] : [])]
  if (violations.length === 0)
    return [...read, open.length > 0 ? 'No violations were found.' : 'All checks passed.', ...open]
  const byRule = new Map<string, AuditViolation[]>()
  for (const violation of violations) {
    const found = byRule.get(violation.rule) ?? []
    byRule.set(violation.rule, found)
    found.push(violation)
  }
  return [
    ...read,
    `${counted(violations.length, 'violation')} of ${counted(byRule.size, 'rule')}:`,
    ...[...byRule].flatMap(([rule, found]) => ['', ...rulesLines(rule, found)]),
    ...open,
  ]
}

/**
 * Reports the audit of a backup. The JSON line gives only pass or fail, so the reasons go to stderr.
 * @returns the exit status
 */
export function reportBackup(
  { flags, io }: Pick<Invocation, 'flags' | 'io'>,
  audited: AuditResult,
  backup: { revision: number; keys: number; bytes: number },
): number {
  const ok = audited.violations.length === 0
  if (!flags.json) for (const line of reportLines(audited)) io.out(line)
  else {
    if (!ok) for (const line of reportLines(audited)) io.err(line)
    io.out(JSON.stringify({ ok, ...backup }))
  }
  return ok ? 0 : 1
}

function leftOpenLines({ leftOpen }: AuditResult): string[] {
  const status = statusOf(leftOpen)
  if (!leftOpen || !status) return []
  const { title, next } = leftOpenText[status]
  return ['', `${title}:`, ...leftOpenIn(leftOpen, leftOpenText, formatMoney).map(line => `  ${line}`), next]
}

/** Reports which terminals match the cluster, if they were compared. */
export function terminalLines(terminals: ComparedTerminals | undefined): string[] {
  if (!terminals) return []
  const { same, differ, silent } = terminals
  const said = [
    [same, 'matches the cluster'],
    [differ, 'differs from the cluster'],
    [silent, 'could not be checked, because there was no response'],
  ] as const
  return said.flatMap(([ids, what]) => (ids.length > 0 ? `The data on ${ids.join(', ')} ${what}.` : []))
}

function rulesLines(rule: string, found: readonly AuditViolation[]): string[] {
  const shown = found.slice(0, shownPerRule).map(({ keys: [first, ...others], detail }) => {
    const also =
      others.length > 0 ? ` (see ${others.slice(0, 5).join(' ')}${others.length > 5 ? ' …' : ''})` : ''
    return `  ${first}: ${detail}${also}`
  })
  const more = found.length - shown.length
  return [
    `${rule}: ${sentences.get(rule)}`,
    ...shown,
    ...(more > 0 ? [`  … and ${counted(more, 'more', 'more')}; --json shows all`] : []),
  ]
}

function counted(count: number, one: string, many = `${one}s`): string {
  return `${count.toLocaleString('en')} ${count === 1 ? one : many}`
}
