import { useState } from 'react'
import { typedMinor } from '#shared/base/money'
import { type Choice, type Draft, draftOf, hasNews, type Settlement } from '#shared/drawers/settlement'
import { Card } from '../../../ui/card'
import { TextField } from '../../../ui/field'
import { MoneyField } from '../../../ui/money-field'
import { reportsText } from '../../../ui/text/later'
import { typedBasisPoints } from '../../../ui/typed-numbers'
import { PaperNumbersFirst } from '../../drawers/paper-numbers-form'
import type { Telling } from '../rules/value-text'
import { CloseForm } from './close-form'
import { Lines, Sums } from './figures'

const text = reportsText.statement

interface PayoutProps {
  closed: readonly Settlement[]
  choice: Choice
  told: Telling
  onClosed(draft: Draft): void
}

/** What closing the chosen events would store, with the fields for the terms that were agreed. */
export function Payout({ closed, choice, told, onClosed }: PayoutProps) {
  const [share, setShare] = useState('100')
  const [costs, setCosts] = useState('')
  const [costsFor, setCostsFor] = useState('')
  const basisPoints = typedBasisPoints(share)
  const costsMinor = typedMinor(costs.trim() || '0', choice.currency)
  const draft = draftOf(closed, choice, {
    shareBasisPoints: basisPoints ?? 0,
    costsMinor: costsMinor ?? 0,
    costsFor: costsFor.trim(),
  })
  if (!draft) return <p className="text-ink-soft">{text.mixed}</p>
  const isSupplement = draft.supplement > 0
  if (!isSupplement && !hasNews(draft)) return null
  const isReadable = (isSupplement || basisPoints !== undefined) && costsMinor !== undefined
  return (
    <>
      {isSupplement && (
        <p className="text-ink-soft print:mb-2">
          {(draft.lines.length > 0 ? text.changedSince : text.unchangedSince)(draft.number)}
        </p>
      )}
      <Lines lines={draft.lines} told={told} />
      <Card className="shrink-0 gap-3 p-4 print:break-inside-avoid print:shadow-none">
        <div className="grid grid-cols-2 items-start gap-8 print:block">
          <div className="grid grid-cols-2 gap-3 print:hidden">
            {!isSupplement && (
              <TextField
                label={text.share}
                unit="%"
                inputMode="decimal"
                value={share}
                onValue={setShare}
                error={basisPoints === undefined ? text.noShare : undefined}
              />
            )}
            <MoneyField
              label={isSupplement ? text.moreCosts : text.costs}
              currency={choice.currency}
              value={costs}
              onValue={setCosts}
              error={costsMinor === undefined ? text.noAmount : undefined}
            />
            <div className="col-span-2">
              <TextField label={text.costsFor} maxLength={160} value={costsFor} onValue={setCostsFor} />
            </div>
          </div>
          {isReadable ? (
            <Sums of={draft} />
          ) : (
            <p className="hidden print:block">{basisPoints === undefined ? text.noShare : text.noAmount}</p>
          )}
        </div>
        {isReadable && hasNews(draft) && (
          <PaperNumbersFirst>
            <CloseForm {...{ draft, onClosed }} eventIds={choice.eventIds} />
          </PaperNumbersFirst>
        )}
      </Card>
    </>
  )
}
