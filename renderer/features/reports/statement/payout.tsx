import { useState } from 'react'
import { typedMinor } from '#shared/domain/money'
import { Card } from '../../../ui/card'
import { TextField } from '../../../ui/field'
import { MoneyField } from '../../../ui/money-field'
import { reportsText } from '../../../ui/text/later'
import { moneyText } from '../rules/value-text'

const text = reportsText.statement

/** The terms that were agreed, and the sum to pay out: the promoter's share of the net, less the costs. */
export function Payout({ netMinor, currency }: { netMinor: number; currency: string }) {
  const [share, setShare] = useState('100')
  const [costs, setCosts] = useState('')
  const [costsFor, setCostsFor] = useState('')
  const percent = /^(100|\d{1,2}([.,]\d{0,2})?)$/.test(share.trim())
    ? Number(share.replace(',', '.'))
    : undefined
  const costsMinor = typedMinor(costs.trim() || '0', currency)
  const shareMinor = Math.round((netMinor * Math.round((percent ?? 0) * 100)) / 10_000)
  const line = (name: string, minor: number) => (
    <div className="flex justify-between gap-4 last:border-line last:border-t last:pt-2 last:text-panel">
      <dt>{name}</dt>
      <dd className="figures">{moneyText(minor, currency)}</dd>
    </div>
  )
  return (
    <Card className="shrink-0 p-4 print:break-inside-avoid print:shadow-none">
      <div className="grid grid-cols-2 items-start gap-8 print:block">
        <div className="grid grid-cols-2 gap-3 print:hidden">
          <TextField
            label={text.share}
            unit="%"
            inputMode="decimal"
            value={share}
            onValue={setShare}
            error={percent === undefined ? text.noShare : undefined}
          />
          <MoneyField
            label={text.costs}
            currency={currency}
            value={costs}
            onValue={setCosts}
            error={costsMinor === undefined ? text.noAmount : undefined}
          />
          <div className="col-span-2">
            <TextField label={text.costsFor} maxLength={160} value={costsFor} onValue={setCostsFor} />
          </div>
        </div>
        {percent !== undefined && costsMinor !== undefined && (
          <dl className="grid gap-2">
            {line(text.net, netMinor)}
            {line(`${text.share}, ${percent} %`, shareMinor)}
            {costsMinor > 0 && line([text.costs, costsFor.trim()].filter(Boolean).join(': '), -costsMinor)}
            {line(shareMinor < costsMinor ? text.owed : text.payOut, Math.abs(shareMinor - costsMinor))}
          </dl>
        )}
      </div>
    </Card>
  )
}
