import { CircleAlert } from 'lucide-react'
import type { ReactNode } from 'react'
import { pageTill } from '../../../sale/page-till'
import { acceptsOwnMethods } from '../../../stores/own-methods'
import { inCash } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { loadedLater, Nothing } from '../../../ui/loaded-later'
import { formatMoney, tenderText } from '../../../ui/text'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { clearDigits, useDesk } from '../desk'
import { keyOf } from '../keys/keys'
import { confirmChange } from './can-tender'
import { CardFrame } from './card-frame'
import { typedTender } from './cash'
import { CashReceived } from './cash-received'
import type { SplitPayment } from './split'
import { showPanel, useTender } from './tender-store'
import { useCashKeys } from './use-cash-keys'

const text = tenderText.card
const NotCharged = loadedLater('NotCharged', () => import('./driven-card'), Nothing)

interface DeclinedCard {
  paymentId: string | undefined
  cardMinor: number
  /** The cash handed over in addition to the card payment. */
  cashMinor: number
  /** The change left over from `cashMinor` after the cash part has been paid. */
  changeMinor: number
  currency: string
}

/** Shown above the other payment methods: reports that the card was declined, and how much cash the cashier is holding. */
export function DeclinedFrame({
  card,
  onCard,
  children,
}: Pick<InsteadProps, 'card' | 'onCard' | 'children'>) {
  const { paymentId, cardMinor, cashMinor, currency } = card
  const refused = pageTill.drivenDevice.useRefused(last =>
    last.paymentId === paymentId ? last.outcome : undefined,
  )
  const amount = formatMoney(cardMinor, currency)
  const ways = (
    <>
      {cashMinor > 0 && (
        <p className="text-ink-soft text-meta">{text.inHand(formatMoney(cashMinor, currency))}</p>
      )}
      {children}
    </>
  )
  if (refused)
    return (
      <NotCharged amount={amount} outcome={refused} onCard={onCard}>
        {ways}
      </NotCharged>
    )
  return (
    <CardFrame
      tone="warn"
      icon={<CircleAlert size={18} aria-hidden className="text-warn" />}
      title={text.saysNo(amount)}
      why={text.saysNoWhy}
    >
      {ways}
    </CardFrame>
  )
}

interface InsteadProps {
  card: DeclinedCard
  /** The part's `tenderedMinor` includes only the additional cash. */
  onCash(part: SplitPayment & { method: 'cash' }): void
  onCard(): void
  onLetGo(): void
  /** If the basket can still be edited, Esc returns to it. */
  onBack?(): void
  /** The label of the button that abandons the payment. */
  children: ReactNode
}

/** Offers another way to pay this card's amount. The other parts of the payment are unchanged. */
export function Instead({
  card: { cardMinor, changeMinor: spareMinor, currency },
  onCash,
  onCard,
  onLetGo,
  onBack,
  children,
}: InsteadProps) {
  const typed = useDesk(state => state.typed)
  const tender = typedTender(typed, cardMinor, currency, spareMinor)
  const money = (minor: number) => formatMoney(minor, currency)
  const missingMinor = inCash(cardMinor, currency) - spareMinor
  const cash = useCashKeys(
    currency,
    (['reserve', 'invoice', 'putAside', 'donation', 'goods', 'voucher', 'reprice'] as const).map(keyOf),
  )
  const payCash = () => {
    if (tender.says !== 'enough' || !cash.isMeant()) return
    const { tenderedMinor, changeMinor } = tender
    confirmChange(changeMinor, currency, () => {
      clearDigits()
      onCash({ method: 'cash', amountMinor: cardMinor, tenderedMinor })
    })
  }
  const open = (form: 'split' | 'gift' | 'own') => () =>
    useTender.splitTypedCash(cardMinor, currency, form) || showPanel(form)
  const inParts = open('split')
  const askAgain = () => useTender.splitTypedCash(cardMinor, currency, 'card') || onCard()
  const root = useOwnKeys<HTMLDivElement>({
    Enter: payCash,
    F9: askAgain,
    F10: inParts,
    'Alt+G': open('gift'),
    [keyOf('own')]: acceptsOwnMethods() ? open('own') : undefined,
    'Alt+L': onLetGo,
    Escape: typed === '' ? onBack : undefined,
    ...cash.keys,
  })
  return (
    <div ref={root} className="contents">
      {cash.refusal}
      {spareMinor > 0 && (
        <p className="font-semibold text-meta">
          {missingMinor > 0 ? text.takeMore(money(missingMinor)) : text.isCovered}
        </p>
      )}
      <CashReceived currency={currency} disabled={false} tender={tender} />
      <Button kind="primary" size="tender" keys="Enter" disabled={tender.says !== 'enough'} onClick={payCash}>
        <span className="grow text-left">{text.cashAll}</span>
        {tender.says === 'enough' && (
          <span className="tabular-nums">
            {missingMinor > 0 || spareMinor === 0
              ? money(tender.tenderedMinor)
              : tenderText.split.change(money(tender.changeMinor))}
          </span>
        )}
      </Button>
      <div className="grid grid-cols-2 gap-1.5">
        <Button size="touch" keys="F9" onClick={askAgain}>
          {text.again}
        </Button>
        <Button size="touch" keys="F10" onClick={inParts}>
          {text.otherWays}
        </Button>
      </div>
      <Button size="touch" keys="Alt+L" onClick={onLetGo}>
        {children}
      </Button>
    </div>
  )
}
