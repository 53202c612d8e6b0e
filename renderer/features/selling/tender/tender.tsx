import { Banknote, Lock } from 'lucide-react'
import { memo } from 'react'
import { taxKey } from '#shared/orders/extras'
import { goodsMinor } from '#shared/orders/order-rules'
import { addsGoods, useBasketTool } from '../../../sale/basket-tool'
import { useExchange, useNotice, useTill } from '../../../sale/page-till'
import type { CurrentSale } from '../../../sale/payment/sale'
import type { Bill } from '../../../sale/rules/bill'
import { includedTaxes, taxWithRate } from '../../../sale/rules/bill'
import { goodsInShort } from '../../../sale/rules/goods'
import { useInventory } from '../../../stores/inventory'
import { inCash, useTimeZone } from '../../../stores/terminal'
import { type SellingStatus, useSelling } from '../../../stores/use-selling'
import { Button } from '../../../ui/button'
import { ConfirmPrompt } from '../../../ui/confirm-prompt'
import { clockTime } from '../../../ui/dates'
import { loadedBeside } from '../../../ui/loaded-later'
import { QuickNotes as Notes } from '../../../ui/quick-notes'
import { counterText, exchangeText, formatMoney, tenderText } from '../../../ui/text'
import { useLasting } from '../../../ui/use-lasting'
import { useIsEnterTaken } from '../../../ui/use-own-keys'
import { useVenueCurrency } from '../../settings/parts/use-venue-currency'
import { payCash } from '../acts'
import { useDesk } from '../desk'
import { ExchangeSums, ExchangeTender } from '../exchange/parts'
import { inTurn } from '../keys/in-turn'
import { payParts } from './acts'
import { type TypedTender, typedTender } from './cash'
import { CashReceived } from './cash-received'
import { InvoicePanel, ReservePanel, SplitPanel } from './later-panels'
import { dueMinor } from './split'
import { useTender } from './tender-store'
import { Ways } from './ways'

const CardPanel = loadedBeside('CardPanel', () => import('./card-panel'))

/** The busy indicator appears only after this delay. */
const unnoticedMs = 200

/** The amount due and the payment methods. Pinned to the bottom, so it never scrolls. */
export const Tender = memo(function Tender({ bill }: { bill: Bill }) {
  const { itemCount } = bill
  const venueCurrency = useInventory(state =>
    state.status === 'shown' ? state.inventory.event.currency : undefined,
  )
  // Until an event is chosen, the panel shows this currency's banknotes, so that its layout stays the same.
  const fallbackCurrency = useVenueCurrency()
  const sale = useTill(state => state.sale)
  const isExchangeAtCard = useExchange(({ exchange }) => exchange?.stands.is === 'card')
  const isDeclined = useTender(
    ({ panel, parts }) => panel === 'declined' && dueMinor(parts, bill.totalMinor) > 0,
  )
  const hasParts = useTender(({ parts }) => parts.length > 0)
  const isSelling = useSelling().is === 'possible'
  const isAtDevice = sale.step === 'device' || sale.step === 'settling'
  const currency = (isAtDevice ? sale.payment.currency : bill.currency) ?? venueCurrency ?? fallbackCurrency
  const canPay = isSelling && sale.step === 'open' && itemCount > 0 && !bill.unmet
  const totalMinor = isAtDevice ? sale.payment.totalMinor : bill.totalMinor
  return (
    <section
      aria-label={counterText.tender}
      className="grid shrink-0 grid-cols-1 gap-1.5 low:gap-1 border-line border-t bg-sunken px-4 pt-1.5 pb-2.5 low:pt-1 low:pb-2"
    >
      {bill.exchange ? (
        <ExchangeSums bill={bill} currency={currency} />
      ) : (
        <Sums bill={bill} currency={currency} />
      )}
      <div className="flex items-end justify-between gap-3 pb-0.5">
        <p className="min-w-0 pb-1 text-ink-soft">
          {bill.exchange
            ? sumName(bill)
            : isAtDevice && sale.payment.isDeposit
              ? tenderText.deposit
              : counterText.total}
          {itemCount > 0 &&
            includedTaxes(bill.taxes).map(({ name, amountMinor }) => (
              <span key={name} className="block truncate text-ink-faint text-meta">
                {tenderText.includes(name)} {formatMoney(amountMinor, currency)}
              </span>
            ))}
        </p>
        <output
          aria-label={counterText.total}
          className={`text-total tracking-[-0.02em] tabular-nums ${canPay || isAtDevice || isExchangeAtCard ? '' : 'text-ink-faint'}`}
        >
          {formatMoney(Math.abs(totalMinor), currency)}
        </output>
      </div>
      <ConfirmPrompt waitsForAnswer />
      {isAtDevice ? (
        <CardPanel sale={sale} />
      ) : bill.exchange && (isExchangeAtCard || isDeclined || (totalMinor <= 0 && !hasParts)) ? (
        <ExchangeTender bill={bill} />
      ) : (
        <WaysToPay bill={bill} currency={currency} canPay={canPay} isSelling={isSelling} />
      )}
    </section>
  )
})

function WaysToPay(props: { bill: Bill; currency: string; canPay: boolean; isSelling: boolean }) {
  const { bill, currency, canPay, isSelling } = props
  const panel = useTender(state => state.panel)
  const isOpen = useTill(state => state.sale.step === 'open')
  const typed = useDesk(state => state.typed)
  // An open basket tool handles digits and Enter, and takes the place of the cash controls.
  const isToolOpen = useBasketTool(
    ({ tool }) => addsGoods(tool) || tool === 'buyer' || (tool !== undefined && bill.ticketCount > 0),
  )
  // The form is hidden but keeps its input while a tool is open, selling is stopped or a lost response is being checked.
  const isForm = panel !== 'notes' && isSelling && bill.itemCount > 0 && !isToolOpen
  // In the goods list, Alt+G sells a gift card instead of paying with one.
  const isChoosingGoods = useBasketTool(({ tool }) => addsGoods(tool))
  const tender = typedTender(typed, bill.totalMinor, currency)
  return (
    <>
      {panel !== 'notes' && (
        <div hidden={!isForm}>
          {panel === 'reserve' ? (
            <ReservePanel bill={bill} isShown={isForm} />
          ) : panel === 'invoice' ? (
            <InvoicePanel bill={bill} currency={currency} isShown={isForm} />
          ) : (
            <SplitPanel
              useTender={useTender}
              totalMinor={bill.totalMinor}
              currency={currency}
              isShown={isForm}
              isBusy={!isOpen}
              cards={bill.exchange ? 'one' : 'any'}
              onPay={payParts}
            />
          )}
        </div>
      )}
      {!isForm && (
        <>
          <div hidden={isToolOpen} className="contents">
            <QuickNotes bill={bill} currency={currency} disabled={!canPay} />
            <CashReceived
              currency={currency}
              disabled={!canPay}
              tender={bill.itemCount > 0 ? tender : undefined}
            />
            <CashButton bill={bill} currency={currency} tender={tender} />
          </div>
          {!isChoosingGoods && <Ways disabled={!canPay} hasTickets={bill.ticketCount > 0} />}
        </>
      )}
    </>
  )
}

/** Buttons for the exact total and the most likely banknotes. Pressing one completes the sale. */
function QuickNotes(props: { bill: Bill; currency: string; disabled: boolean }) {
  const { bill, currency, disabled } = props
  const { totalMinor, itemCount } = bill
  return (
    <Notes
      totalMinor={inCash(totalMinor, currency)}
      isEmpty={itemCount === 0}
      currency={currency}
      disabled={disabled}
      onGiven={tenderedMinor => inTurn(() => payCash(tenderedMinor))}
    />
  )
}

/** The breakdown of the total: tickets, discounts, fees, goods and added taxes. Renders nothing if the total is just the tickets. */
function Sums({ bill, currency }: { bill: Bill; currency: string }) {
  const { ticketsMinor, totalMinor, ticketCount, itemCount, goods, discounts, fees, addedTaxes } = bill
  const cashMinor = inCash(totalMinor, currency)
  const isRounded = cashMinor !== totalMinor
  if (itemCount === 0 || (!isRounded && discounts.length + fees.length + addedTaxes.length === 0)) return null
  return (
    <dl className="grid grid-cols-[minmax(0,1fr)_auto] gap-x-3 text-ink-soft text-meta leading-4.25">
      {ticketCount > 0 && (
        <Sum name={counterText.tickets(ticketCount)} value={formatMoney(ticketsMinor, currency)} />
      )}
      {discounts.map(({ name, code, amountMinor }) => (
        <Sum
          key={`${name} ${code}`}
          name={tenderText.off(name, code)}
          value={`−${formatMoney(amountMinor, currency)}`}
        />
      ))}
      {fees.map(({ name, amountMinor }) => (
        <Sum key={name} name={name} value={formatMoney(amountMinor, currency)} />
      ))}
      {goods.length > 0 && (
        <Sum name={goodsInShort(goods)} value={formatMoney(goodsMinor(goods), currency)} />
      )}
      {addedTaxes.map(tax => (
        <Sum key={taxKey(tax)} name={taxWithRate(tax)} value={formatMoney(tax.amountMinor, currency)} />
      ))}
      {isRounded && <Sum name={tenderText.inCash} value={formatMoney(cashMinor, currency)} />}
    </dl>
  )
}

function Sum({ name, value }: { name: string; value: string }) {
  return (
    <>
      <dt className="truncate">{name}</dt>
      <dd className="text-right tabular-nums">{value}</dd>
    </>
  )
}

interface CashButtonProps {
  bill: Bill
  currency: string
  tender: TypedTender
}

/** Completes a cash sale with the typed amount or the exact total. If selling is impossible, shows the reason instead. */
function CashButton({ bill, currency, tender }: CashButtonProps) {
  const sale = useTill(state => state.sale)
  const isHolding = useTill(state => state.underWay > 0)
  const selling = useSelling()
  const timeZone = useTimeZone()
  // Enter goes first to a notice's offer, an open form or the undo prompt.
  const hasRemedy = useNotice(({ notice }) => notice?.remedy !== undefined)
  const isTaken = useIsEnterTaken()
  const isBusy = useLasting(isHolding || sale.step === 'paying' || sale.step === 'exchanging', unnoticedMs)
  const locked = whyLocked(bill, sale, selling)
  if (locked)
    return (
      <Button
        size="tender"
        disabled
        aria-keyshortcuts="Enter"
        icon={locked.why === 'empty' ? undefined : <Lock size={16} aria-hidden />}
        className="w-full"
      >
        <span className="grow text-left">{counterText.locked[locked.why]}</span>
        {locked.since !== undefined && (
          <span className="font-normal text-base">
            {counterText.since(clockTime(locked.since, timeZone))}
          </span>
        )}
      </Button>
    )
  const isEnough = tender.says === 'enough'
  const isExact = isEnough && tender.changeMinor === 0
  return (
    <Button
      kind={hasRemedy || isTaken ? 'plain' : 'primary'}
      size="tender"
      busy={isBusy}
      disabled={!isEnough}
      icon={<Banknote size={18} aria-hidden />}
      keys={hasRemedy || isTaken ? undefined : counterText.keys.enter}
      aria-keyshortcuts="Enter"
      className="w-full"
      onClick={() => isEnough && inTurn(() => payCash(tender.tenderedMinor))}
    >
      <span className="grow text-left">
        {isBusy
          ? isHolding
            ? counterText.holding
            : counterText.selling
          : isExact
            ? counterText.cashExact
            : counterText.cash}
      </span>
      {isEnough && <span className="tabular-nums">{formatMoney(tender.tenderedMinor, currency)}</span>}
    </Button>
  )
}

interface Locked {
  why: keyof typeof counterText.locked
  since?: string | number | undefined
}

function whyLocked(bill: Bill, sale: CurrentSale, selling: SellingStatus): Locked | undefined {
  // A pending payment shows as busy until it gets a response, regardless of the cluster's state.
  if (sale.step === 'paying' || sale.step === 'exchanging') return undefined
  if (selling.is !== 'possible') return { why: selling.is, since: selling.since }
  if (sale.step === 'checking') return { why: 'checking', since: sale.attempt.sentAt }
  if (sale.step === 'not-sold') return { why: 'give-back' }
  if (bill.unmet) return { why: 'unmet' }
  return bill.itemCount === 0 ? { why: 'empty' } : undefined
}

/** The label of an exchange's total. */
function sumName({ totalMinor, ticketCount, exchange }: Bill): string {
  if (exchange?.reservedMinor !== undefined) return exchangeText.reservation.nothingNow
  if (ticketCount === 0) return exchangeText.due
  return totalMinor > 0 ? exchangeText.due : totalMinor < 0 ? exchangeText.goesBack : exchangeText.nothingDue
}
