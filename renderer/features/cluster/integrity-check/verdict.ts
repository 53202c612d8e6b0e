import { CircleAlert, CircleCheck, TriangleAlert } from 'lucide-react'
import { statusOf } from '#shared/backups/left-open'
import type { IntegrityCheckResult } from '#shared/cluster/integrity-check-contract'
import { leftOpenText, integrityCheckText as text } from '../../../ui/text/later'

const looks = {
  ok: { box: 'border-ok-line bg-ok-soft', ink: 'text-ok', Icon: CircleCheck },
  warn: { box: 'border-warn-line bg-warn-soft', ink: 'text-warn', Icon: CircleAlert },
  danger: { box: 'border-danger-line bg-danger-soft', ink: 'text-danger', Icon: TriangleAlert },
}

/** An integrity check's verdict and its style. A till that did not respond causes a warning, since its data is unverified. */
export function verdictOf({
  found,
  terminals,
  leftOpen,
}: Pick<IntegrityCheckResult, 'leftOpen' | 'found' | 'terminals'>) {
  const wrong = Object.values(found).reduce((sum, count) => sum + count, 0)
  if (wrong > 0) return { says: text.wrong(wrong), ...looks.danger }
  const status = statusOf(leftOpen)
  if (status === 'waiting') return { says: leftOpenText.waiting.title, ...looks.warn }
  if (!terminals) return { says: text.unasked, ...looks.warn }
  const unheard = terminals.silent.length
  if (unheard > 0) return { says: text.unheard(unheard), ...looks.warn }
  // Gaps cannot be fixed, and a permanent warning about them would mask new problems.
  return { says: status ? text.wellButGaps : text.well, ...looks.ok }
}
