import { type LeftOpen, leftOpenIn, statusOf } from '#shared/backups/left-open'
import { formatMoney } from './text'
import { leftOpenText as text } from './text/later'

/** Lists the issues left unresolved by a restore, and what to do about them. */
export function LeftOpenList({ open }: { open: LeftOpen | undefined }) {
  const status = statusOf(open)
  if (!open || !status) return null
  return (
    <>
      <ul className="my-1 list-inside list-disc">
        {leftOpenIn(open, text, formatMoney).map(sentence => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      <p className="print:hidden">{text[status].next}</p>
    </>
  )
}
