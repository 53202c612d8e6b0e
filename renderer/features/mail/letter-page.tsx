import { useEffect, useState } from 'react'
import { Link } from 'wouter'
import type { MailRow } from '#shared/mail/contract'
import type { EmailBlock } from '#shared/mail/mail'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { KeyedButton } from '../../ui/keyed-button'
import { orderPath } from '../../ui/paths'
import { counterText } from '../../ui/text'
import { mailText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { usePageKeys } from '../../ui/use-page-keys'

const text = mailText.outbox

/** Shows an email as its recipient would see it, for reading or printing. */
export function LetterPage({ message, onBack }: { message: MailRow; onBack(): void }) {
  const { about, mailId, order } = message
  const [answer, setAnswer] = useState<Awaited<ReturnType<typeof terminal.mail.letter>>>()
  const { state, run } = useAction(async () => setAnswer(await terminal.mail.letter({ about, mailId })))
  useEffect(() => void run(), [run])
  usePageKeys({ Escape: onBack })
  const letter = answer?.letter
  return (
    <div data-whole-width className="min-h-0 overflow-y-auto p-4 print:overflow-visible print:p-0">
      <div className="mx-auto grid max-w-180 grid-cols-1 gap-3">
        <div className="flex items-center gap-3 print:hidden">
          <Button keys={counterText.keys.escape} onClick={onBack}>
            {text.back}
          </Button>
          <p className="grow text-ink-soft">
            {order && (
              <Link href={orderPath(order.orderId)} className="underline underline-offset-2 hover:text-ink">
                {text.papers}
              </Link>
            )}
          </p>
          {letter && (
            <KeyedButton kind="primary" keys="Alt+P" onPress={() => window.print()}>
              {text.print}
            </KeyedButton>
          )}
        </div>
        <FailureCallout state={state} />
        {answer && !letter && <p className="text-ink-soft">{mailText.causes.outdated}</p>}
        {letter && (
          <article className="grid select-text grid-cols-1 gap-3 rounded-card border border-line bg-surface p-8 [overflow-wrap:anywhere] print:border-0 print:p-0">
            <h1 dir="auto" className="text-title">
              {letter.subject}
            </h1>
            {[...letter.body.entries()].map(([n, block]) => (
              <Block key={n} block={block} />
            ))}
          </article>
        )}
      </div>
    </div>
  )
}

export function Block({ block }: { block: EmailBlock }) {
  if (typeof block === 'string')
    return (
      <p dir="auto" className="whitespace-pre-line">
        {block}
      </p>
    )
  if ('heading' in block)
    return (
      <h2 dir="auto" className="text-panel">
        {block.heading}
      </h2>
    )
  if ('code' in block) return <p className="figures text-title tracking-widest">{block.code}</p>
  if ('qr' in block) return null
  if ('link' in block) return <p>{`${block.label}: ${block.link}`}</p>
  const row = (Cell: 'th' | 'td', cells: string[]) =>
    [...cells.entries()].map(([n, cell]) => (
      <Cell key={n} className="figures border-line border-b px-2 py-1 text-right first:pl-0 first:text-left">
        {cell}
      </Cell>
    ))
  return (
    <table>
      <thead>
        <tr>{row('th', block.head)}</tr>
      </thead>
      <tbody>
        {[...block.rows.entries()].map(([n, cells]) => (
          <tr key={n}>{row('td', cells)}</tr>
        ))}
      </tbody>
    </table>
  )
}
