import { FileText, Printer } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import type { MovedCustomers as Guests } from '#shared/moves/contract'
import { usePaper } from '../../stores/paper'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { moveText, ordersText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { GuestTable } from './guest-table'
import { openTickets, owedOf, reissue } from './new-tickets'
import { useKeys } from './use-keys'

const text = moveText.guests

interface MovedCustomersProps {
  eventId: string
  planName: string
  isMoving: boolean
  guests: readonly Guests[]
  onChanged(): Promise<void>
  /** Any other follow-up tasks after the move. */
  children: ReactNode
}

const ticketsOwed = (guests: readonly Guests[]) => guests.flatMap(owedOf).length

/** Lists the reseated customers with their phone numbers, and prints their new tickets. */
export function MovedGuests({
  eventId,
  planName,
  isMoving,
  guests,
  onChanged,
  children,
}: MovedCustomersProps) {
  const printer = usePaper(paper => (paper.known ? paper.printer.state : 'unknown'))
  /** The customers whose tickets are about to be replaced. */
  const [asked, setAsked] = useState<readonly Guests[]>()
  const owing = guests.filter(one => owedOf(one).length > 0)
  const printed = guests.filter(one => one.owner.status === 'sold' && owedOf(one).length === 0)
  const printing = useAction(async (chosen: readonly Guests[]) => {
    await reissue(eventId, chosen).finally(async () => {
      await onChanged()
      setAsked(undefined)
    })
    if (printer === 'none') await openTickets(eventId, chosen)
  })
  const opening = useAction(() => openTickets(eventId, printed))
  useKeys({
    'Alt+P': owing.length > 0 && (() => setAsked(owing)),
    'Alt+L': guests.length > 0 && (() => window.print()),
    Enter: asked !== undefined && (() => printing.run(asked)),
    Escape: () => setAsked(undefined),
  })
  return (
    <div className="flex min-h-0 flex-col gap-3 p-4 print:block print:p-0">
      <div className="grid gap-3 print:hidden">
        <Callout tone={isMoving ? 'warn' : 'ok'} title={isMoving ? text.isMoving : text.isOn(planName)}>
          {owing.length > 0 ? text.owed(ticketsOwed(owing)) : !isMoving && text.noneOwed}
        </Callout>
        {children}
        <FailureCallout state={printing.state} />
        <FailureCallout state={opening.state} />
        {asked ? (
          <Callout tone="warn" title={text.ask(ticketsOwed(asked))}>
            <p>
              {printer === 'none'
                ? ordersText.noPrinterWhy
                : printer !== 'ready' && printer !== 'unknown' && ordersText.printerWaitsWhy}
            </p>
            <div className="flex gap-2 pt-2">
              <Button
                kind="primary"
                keys="Enter"
                autoFocus
                busy={printing.busy}
                onClick={() => printing.run(asked)}
              >
                {text.print(ticketsOwed(asked))}
              </Button>
              <Button keys="Esc" onClick={() => setAsked(undefined)}>
                {ordersText.leave}
              </Button>
            </div>
          </Callout>
        ) : (
          <div className="flex flex-wrap gap-2 empty:hidden">
            {owing.length > 0 && (
              <Button
                kind="primary"
                keys="Alt+P"
                icon={<Printer size={16} aria-hidden />}
                onClick={() => setAsked(owing)}
              >
                {text.print(ticketsOwed(owing))}…
              </Button>
            )}
            {guests.length > 0 && (
              <Button keys="Alt+L" onClick={() => window.print()}>
                {text.printList}
              </Button>
            )}
            {printed.length > 0 && (
              <Button
                icon={<FileText size={16} aria-hidden />}
                busy={opening.busy}
                onClick={() => opening.run()}
              >
                {text.asPdf}
              </Button>
            )}
          </div>
        )}
      </div>
      {guests.length > 0 && (
        <Card className="min-h-0 overflow-hidden print:block print:overflow-visible print:border-0 print:shadow-none print:*:overflow-visible print:[&_:is(td,th)]:px-1.5">
          <GuestTable guests={guests} onPrint={one => setAsked([one])} />
        </Card>
      )}
    </div>
  )
}
