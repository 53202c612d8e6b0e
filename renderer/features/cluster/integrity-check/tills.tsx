import type { IntegrityCheckResult } from '#shared/cluster/integrity-check-contract'
import { Card } from '../../../ui/card'
import { Tag } from '../../../ui/chip'
import { integrityCheckText as text } from '../../../ui/text/later'

const tones = { same: 'ok', differ: 'danger', silent: 'warn' } as const

/** Shows whether each running till's data matched the cluster's. */
export function Tills({ terminals }: Pick<IntegrityCheckResult, 'terminals'>) {
  if (!terminals)
    return (
      <Card title={text.tills} className="min-h-0">
        <p className="px-4 py-2.5">{text.unaskedWhy}</p>
      </Card>
    )
  const tills = (['differ', 'silent', 'same'] as const).flatMap(how =>
    terminals[how].map(terminalId => ({ terminalId, how })),
  )
  return (
    <Card title={text.tills} className="min-h-0">
      <p className="px-4 pt-2.5 pb-1 text-ink-soft text-meta">{text.tillsHint}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <ul aria-label={text.tills} tabIndex={0} className="min-h-0 overflow-auto">
        {tills.map(({ terminalId, how }) => (
          <li key={terminalId} className="flex min-h-9 items-center justify-between px-4">
            <span className="text-label">{terminalId}</span>
            <Tag tone={tones[how]}>{text.till[how]}</Tag>
          </li>
        ))}
      </ul>
      {tills.length === 0 && <p className="px-4 py-2">{text.noTills}</p>}
      {terminals.silent.length > 0 && (
        <p className="border-line border-t px-4 py-2.5 text-ink-soft text-meta">{text.silentNext}</p>
      )}
    </Card>
  )
}
