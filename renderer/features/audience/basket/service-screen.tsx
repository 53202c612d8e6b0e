import {
  CircleAlert,
  CircleCheck,
  CreditCard,
  Hourglass,
  type LucideIcon,
  Printer,
  ReceiptText,
  Ticket,
} from 'lucide-react'
import type { ReactNode } from 'react'
import type { CustomerOrder } from '#shared/audience/contract'
import { classes } from '../../../ui/classes'
import { Heading, Key } from '../parts/controls'
import { OrderCard } from '../parts/order-card'
import { StaffCode } from '../parts/trouble-words'
import { finish } from '../state/service'
import { boxOffice, type KioskServiceState, tellFailure, useVisit } from '../state/visit'
import { type KioskError, outOfOrder } from '../troubles'
import { momentOf, money, text } from '../words'
import { ReceiptOffer } from './receipt-offer'

/** Shows the progress and outcome of payment and printing. */
export function ServiceScreen({ service }: { service: KioskServiceState }) {
  if (service.is === 'working') return <Working />
  const order = 'order' in service ? service.order : undefined
  const { icon, words } = endingOf(service.is, order)
  const mailedTo = service.is === 'reserved' && service.mailedTo
  const isOnPaper = service.is === 'printed' || service.is === 'slip'
  return (
    <Stage
      key={service.is}
      icon={icon}
      words={mailedTo ? { ...words, next: `${words.next}\n${text.order.mailed(mailedTo)}` } : words}
      beside={order && !isOnPaper && <OrderCard order={order} isForCounter={service.is !== 'reserved'} />}
    >
      {service.is === 'printed' && service.receiptWays && <ReceiptOffer ways={service.receiptWays} />}
      <Key kind="primary" isLarge className="w-56" onClick={finish}>
        {text.service.done}
      </Key>
    </Stage>
  )
}

function endingOf(
  is: KioskServiceState['is'],
  order?: CustomerOrder,
): { icon: LucideIcon; words: KioskError } {
  const tickets = order?.lines.length ?? 0
  if (is === 'slip' && order?.reservedUntil)
    return { icon: ReceiptText, words: text.service.slip(tickets, momentOf(order.reservedUntil)) }
  if (is === 'printed') return { icon: Ticket, words: text.service.printed(tickets) }
  if (is === 'reserved') return { icon: CircleCheck, words: text.service.reserved(tickets) }
  const what = is === 'at-counter' ? 'notPrinted' : is === 'unknown' ? 'paymentUnknown' : 'answerLost'
  return { icon: CircleAlert, words: outOfOrder(what) }
}

function Working() {
  const paying = useVisit(state => state.paying)
  const isPrinting = useVisit(state => state.isPrinting)
  if (isPrinting) return <Stage key="printing" icon={Printer} words={text.service.printing} />
  if (!paying) return <Stage key="waiting" icon={Hourglass} words={text.service.waiting} />
  const what = text.service.pay(money(paying.amountMinor, paying.currency))
  return (
    <Stage key="paying" icon={CreditCard} words={{ what, next: text.service.card[paying.status] }}>
      <Key isLarge onClick={() => boxOffice.stopPaying({}).catch(tellFailure)}>
        {text.service.stop}
      </Key>
    </Stage>
  )
}

function Stage(props: { icon: LucideIcon; words: KioskError; beside?: ReactNode; children?: ReactNode }) {
  const { icon: Icon, words, beside, children } = props
  return (
    <div className="grid min-h-0 grow grid-cols-1 overflow-y-auto p-4">
      <div className="my-auto flex items-center justify-center text-center gap-x-8 gap-y-3 portrait:flex-col">
        <div
          className={classes(
            'sticky inset-y-0 grid justify-items-center gap-3 portrait:contents',
            beside ? 'max-w-110' : 'max-w-160',
          )}
        >
          <Icon
            aria-hidden
            strokeWidth={1.5}
            className={classes(
              'size-16 rounded-full p-3 sm:size-28 sm:p-6',
              words.code ? 'bg-warn-soft text-warn' : 'bg-accent-soft text-accent',
            )}
          />
          <Heading>{words.what}</Heading>
          <p
            role="status"
            className="whitespace-pre-line text-balance font-normal text-ink-soft text-tender sm:text-title sm:font-normal"
          >
            {words.next}
          </p>
          {words.code && <StaffCode code={words.code} />}
          {children && (
            <div className="order-last mt-3 grid justify-items-center gap-3 max-sm:sticky max-sm:bottom-0">
              {children}
            </div>
          )}
        </div>
        {beside && <div className="w-84 max-w-full shrink-0">{beside}</div>}
      </div>
    </div>
  )
}
