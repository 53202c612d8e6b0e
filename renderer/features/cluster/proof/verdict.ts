import { CircleAlert, CircleCheck, TriangleAlert } from 'lucide-react'
import type { ProofResult } from '#shared/cluster/proof-contract'
import { proofText as text } from '../../../ui/text/later'

const looks = {
  ok: { box: 'border-ok-line bg-ok-soft', ink: 'text-ok', Icon: CircleCheck },
  warn: { box: 'border-warn-line bg-warn-soft', ink: 'text-warn', Icon: CircleAlert },
  danger: { box: 'border-danger-line bg-danger-soft', ink: 'text-danger', Icon: TriangleAlert },
}

/** A proof's verdict and its style. A till that did not answer gives a warning, since it may be showing anything. */
export function verdictOf({ found, terminals }: Pick<ProofResult, 'found' | 'terminals'>) {
  const wrong = Object.values(found).reduce((sum, own) => sum + own, 0)
  if (wrong > 0) return { says: text.wrong(wrong), ...looks.danger }
  const unheard = terminals.silent.length
  return unheard > 0 ? { says: text.unheard(unheard), ...looks.warn } : { says: text.well, ...looks.ok }
}
