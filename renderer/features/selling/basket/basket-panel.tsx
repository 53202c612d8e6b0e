import { EyeOff, GraduationCap, Mailbox, ShoppingBasket, X } from 'lucide-react'
import { navigate } from 'wouter/use-hash-location'
import { goodsRows, hasDonation } from '#shared/codes/goods'
import type { TicketLine } from '#shared/orders/order'
import { addsGoods, useBasketTool } from '../../../sale/basket-tool'
import {
  useApprovalRequest,
  useAsking,
  useBill,
  useCurrentBasket,
  useExchange,
  useLastSale,
  useTill,
} from '../../../sale/page-till'
import type { DevicePayment } from '../../../sale/payment/device-payment'
import { type BillLine, billOf } from '../../../sale/rules/bill'
import { goodsInShort, goodsInWords } from '../../../sale/rules/goods'
import { restrictedViews } from '../../../sale/rules/notices'
import { useDrawerQuestion } from '../../../stores/drawers'
import { useTerminal } from '../../../stores/terminal'
import { Button, IconButton } from '../../../ui/button'
import { loadedBeside, loadedLater, Nothing } from '../../../ui/loaded-later'
import { seasonTicketPath } from '../../../ui/paths'
import { basketText, counterText, named, tenderText } from '../../../ui/text'
import { useDesk } from '../desk'
import { useExchangeNow } from '../exchange'
import {
  ExchangeChecking,
  ExchangedStrip,
  NoneTakenYet,
  ReturningLines,
  StoppedStrip,
} from '../exchange/parts'
import { keepChange } from '../goods/acts'
import { DonationButton, GoodsButton } from '../goods/buttons'
import { keyOf } from '../keys/keys'
import { papersOf } from '../paper/documents'
import { LeftOrderStrips } from '../paper/left-orders'
import { useMailing } from '../paper/mailing'
import { PaperLine } from '../paper/paper-line'
import { Tender } from '../tender/tender'
import { useTender } from '../tender/tender-store'
import { BasketHead } from './basket-head'
import { BillLines } from './bill-lines'
import { BuyerButton, BuyerField } from './buyer/buyer-field'
import { useCorrecting } from './correcting'
import { CutShortStrips } from './cut-short/cut-short-strips'
import { EventHeading } from './event-heading'
import { LastSaleStrip } from './last-sale-strip'
import { OpenPayments } from './open-payments'
import { BasketTools, RecallButton } from './tools'

const text = tenderText.reserve

/** Shows that this sale's tickets will not be printed now, and who will collect them. */
function CollectorLine() {
  const name = useTill(({ collector, buyer }) => collector && (collector.customerName ?? buyer?.name ?? ''))
  if (name === undefined) return null
  return (
    <p
      role="status"
      className="flex shrink-0 items-center gap-2 border-accent-line border-t bg-accent-soft pr-2 pl-4 text-accent text-label"
    >
      <Mailbox size={16} aria-hidden className="shrink-0" />
      <span className="min-w-0 grow truncate">{text.leftFor(name)}</span>
      <IconButton
        label={text.notLeft}
        size="small"
        onClick={() => useTill.setState({ collector: undefined })}
      >
        <X size={16} aria-hidden />
      </IconButton>
    </p>
  )
}

const RecallList = loadedBeside('RecallList', () => import('./recall-list'))

const ApprovalForm = loadedBeside('ApprovalForm', () => import('./approval-form'))
const GoodsList = loadedBeside('GoodsList', () => import('../goods/goods-list'))
const CashCorrection = loadedBeside('CashCorrection', () => import('./cash-correction'))
const LostAnswerCard = loadedBeside('LostAnswerCard', () => import('./lost-answer-card'))
const UndoStrip = loadedBeside('UndoStrip', () => import('./undo-strip'))
const MailLine = loadedBeside('MailLine', () => import('../paper/mail-line'))
const LinkLine = loadedLater('LinkLine', () => import('../paper/link-line'), Nothing)
const DrawerQuestion = loadedLater('DrawerQuestion', () => import('../drawer/drawer-question'), Nothing)

/** The right side of the counter: the previous sale, the current basket and the payment controls. */
export function BasketPanel() {
  const sale = useTill(state => state.sale)
  const undo = useTill(state => state.undo)
  const lastSale = useLastSale()
  const basket = useCurrentBasket()
  const whole = useBill()
  // Pending seats make room for themselves, so that nothing moves when they are held.
  const hasLines = useDesk(({ asking, gathering }) => whole.itemCount + asking.length > 0 || !!gathering)
  const exchange = useExchangeNow()
  const asking = useAsking(exchange?.operationId)
  const stopped = useExchange(state => state.stopped)
  // Hide the last sale to make room for an exchange's old and new tickets.
  const toldSale = exchange && hasLines ? undefined : lastSale
  const done = useExchange(state => state.done)
  const asked = useApprovalRequest(state => state.asked)
  const isDrawerAsking = useDrawerQuestion(state => state.question !== undefined)
  const corrected = useCorrecting(state => state.orderId)
  const mailed = useMailing(state => state.orderId)
  const tool = useBasketTool(state => state.tool)
  // A payment form replaces the tools, because showing both would leave no room for the basket's lines.
  const isForm = (useTender(state => state.panel !== 'notes') && !tool) || isDrawerAsking
  const hasBuyer = useTill(state => state.buyer !== undefined)
  const isLost = sale.step === 'checking' || sale.step === 'not-sold'
  // The tickets are shown elsewhere: on the lost-response card during a check, and in the order during a card payment.
  const isElsewhere = sale.step === 'checking' || sale.step === 'device' || sale.step === 'settling'
  // Make room for the next customer's tickets, but keep showing printer problems.
  const hasNext = isElsewhere || hasLines
  const printed = done ? papersOf(done) : toldSale
  const bill = isElsewhere
    ? { ...whole, ticketCount: 0, itemCount: 0, discounts: [], fees: [], taxes: [], addedTaxes: [] }
    : whole
  return (
    // CSS containment speeds up the price keys, but would clip a form that floats beside the basket.
    <aside
      aria-label={counterText.basket}
      className="col-start-3 row-span-2 row-start-2 flex min-h-0 flex-col overflow-hidden border-line border-l bg-surface contain-strict has-[.fixed]:contain-none"
    >
      <CutShortStrips isBrief={hasLines} />
      <LeftOrderStrips />
      {asking && exchange?.stands.is === 'sending' ? (
        <ExchangeChecking id={exchange.operationId} sentAt={exchange.stands.sentAt} />
      ) : isLost ? (
        <LostAnswerCard sale={sale} canSellAgain={bill.itemCount > 0} />
      ) : undo ? (
        <UndoStrip undo={undo} />
      ) : toldSale && toldSale.orderId === corrected ? (
        <CashCorrection sale={toldSale} />
      ) : stopped ? (
        <StoppedStrip stopped={stopped} hasNext={hasNext} />
      ) : done ? (
        <ExchangedStrip done={done} hasNext={hasNext} />
      ) : (
        toldSale && <LastSaleStrip key={toldSale.orderId} sale={toldSale} hasNext={hasNext} />
      )}
      <PaperLine sale={undo || stopped || hasNext ? undefined : printed} isBrief={hasLines} />
      {mailed && mailed === printed?.orderId && !undo && !hasNext && (
        <MailLine key={mailed} orderId={mailed} />
      )}
      {(printed?.as === 'reserved' || printed?.as === 'invoice') && !undo && !hasNext && (
        <LinkLine orderId={printed.orderId} />
      )}
      <OpenPayments />
      {hasLines && !isElsewhere && <BasketHead bill={bill} basket={basket} />}
      <div className="min-h-0 grow overflow-y-auto">
        {hasLines && !isElsewhere ? (
          <>
            <BillLines bill={bill} />
            {bill.itemCount > 0 && !exchange && !tool && sale.step === 'open' && (
              <div className="grid justify-items-start gap-1 px-2.5 py-1">
                <GoodsButton />
                {bill.ticketCount === 0 && <DonationButton />}
              </div>
            )}
          </>
        ) : sale.step === 'device' || sale.step === 'settling' ? (
          <AtDevice payment={sale.payment} />
        ) : tool === 'recall' ? (
          <RecallList />
        ) : exchange ? (
          <NoneTakenYet bill={whole} />
        ) : (
          !isLost && !addsGoods(tool) && <EmptyBasket />
        )}
        {exchange && <ReturningLines bill={whole} />}
      </div>
      {bill.ticketCount > 0 && basket && <RestrictedViews lines={basket.lines} />}
      {bill.ticketCount > 0 && !isForm && !exchange && <CollectorLine />}
      {(bill.ticketCount > 0 || hasDonation(bill) || hasBuyer || tool === 'buyer') &&
        sale.step === 'open' &&
        !isForm &&
        (tool ?? 'buyer') === 'buyer' &&
        !exchange && <BuyerField />}
      {bill.ticketCount > 0 && sale.step === 'open' && !isForm && (
        <BasketTools currency={bill.currency ?? ''} />
      )}
      {addsGoods(tool) && <GoodsList />}
      <TrainingStrip />
      <DrawerQuestion />
      {asked ? <ApprovalForm asked={asked} /> : !isDrawerAsking && <Tender bill={bill} />}
    </aside>
  )
}

function EmptyBasket() {
  return (
    <div className="grid min-h-full place-content-center justify-items-center gap-0.5 px-6 py-2 text-center">
      <ShoppingBasket size={28} strokeWidth={1.5} aria-hidden className="mb-1.5 text-ink-off" />
      <p className="text-label">{counterText.emptyBasket}</p>
      <p className="text-ink-faint text-meta">{counterText.emptyBasketHint}</p>
      <div className="mt-3 grid justify-items-center gap-1.5">
        <BuyerButton />
        <GoodsButton />
        <MoreToSell />
        <RecallButton />
      </div>
    </div>
  )
}

/** Season ticket and donation buttons for an empty basket. In a short window they appear only in the merchandise list. */
function MoreToSell() {
  if (!useTerminal(state => state.welcome?.goods?.takesDonations)) return null
  return (
    <div className="grid justify-items-center gap-1.5 low:hidden">
      <Button
        kind="quiet"
        size="small"
        keys={keyOf('season')}
        keyTip="right"
        onClick={() => navigate(seasonTicketPath)}
      >
        {counterText.commands.season}
      </Button>
      <Button kind="quiet" size="small" keys={keyOf('donation')} keyTip="right" onClick={keepChange}>
        {basketText.goods.donation}
      </Button>
    </div>
  )
}

/** The tickets and goods being paid for at a card device. They are already part of an order, so they are read-only. */
function AtDevice({ payment }: { payment: DevicePayment }) {
  const { lines, goods = [], number, currency } = payment
  return (
    <section aria-label={number}>
      <h2 className="flex h-11 items-center gap-2 px-4 text-panel">
        {lines.length > 0 ? counterText.tickets(lines.length) : goodsInShort(goods)}
        <span className="select-text font-normal text-ink-faint text-meta">{number}</span>
      </h2>
      {billOf({ lines, currency }, []).groups.map(group => (
        <div key={group.eventId}>
          <EventHeading {...group} />
          <ul className="grid gap-1 px-4 py-2 text-ink-soft">
            {group.lines.map(line => (
              <li key={inWords(line)} className="truncate">
                {inWords(line)}
              </li>
            ))}
          </ul>
        </div>
      ))}
      {goodsRows(goods.map(line => ({ ...line, currency }))).map(row => (
        <p
          key={`${row.line.articleId} ${row.line.code} ${row.line.priceMinor}`}
          className="truncate px-4 pb-1 text-ink-soft"
        >
          {goodsInWords(row)}
        </p>
      ))}
    </section>
  )
}

function inWords(line: BillLine): string {
  return line.kind === 'seat'
    ? `${named(line.seat.placeLabel)} · ${named(line.seat.priceName)}`
    : `${line.count} × ${named(line.of.ticketName)} · ${named(line.of.priceName)}`
}

/** Lists the restricted-view seats in the basket, with the reason for each. */
function RestrictedViews({ lines }: { lines: readonly TicketLine[] }) {
  const sentences = restrictedViews(lines)
  if (sentences.length === 0) return null
  return (
    <p
      role="note"
      title={sentences.join(' ')}
      className="flex shrink-0 gap-2 border-warn-line border-t bg-warn-soft px-4 py-1.5 font-semibold text-meta text-warn"
    >
      <EyeOff size={16} aria-hidden className="shrink-0" />
      <span className="line-clamp-3 [overflow-wrap:anywhere]">{sentences.join(' ')}</span>
    </p>
  )
}

/** Warns that card payments move no money while this till's device is simulated. */
function TrainingStrip() {
  const isTraining = useTerminal(state => state.welcome?.cardDevice === 'simulated')
  if (!isTraining) return null
  return (
    <p
      role="note"
      className="flex h-8 shrink-0 items-center gap-2 border-warn-line border-t bg-warn-soft px-4 font-semibold text-meta text-warn"
    >
      <GraduationCap size={16} aria-hidden className="shrink-0" />
      {tenderText.training}
    </p>
  )
}
