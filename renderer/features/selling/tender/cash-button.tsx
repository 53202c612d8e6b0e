import { Banknote, Lock } from 'lucide-react'
import { useNotice, useTill } from '../../../sale/page-till'
import type { CurrentSale } from '../../../sale/payment/sale'
import type { Bill } from '../../../sale/rules/bill'
import { useTimeZone } from '../../../stores/terminal'
import { type SellingStatus, useSelling } from '../../../stores/use-selling'
import { Button } from '../../../ui/button'
import { clockTime } from '../../../ui/dates'
import { counterText, formatMoney } from '../../../ui/text'
import { useLasting } from '../../../ui/use-lasting'
import { useIsEnterTaken } from '../../../ui/use-own-keys'
import { payCash } from '../acts'
import { inTurn } from '../keys/in-turn'
import type { TypedTender } from './cash'

/** The busy indicator appears only after this delay. */
const unnoticedMs = 200

export interface CashButtonProps {
  bill: Bill
  currency: string
  tender: TypedTender
}

/** Completes a cash sale with the typed amount or the exact total. If selling is impossible, shows the reason instead. */
export function CashButton({ bill, currency, tender }: CashButtonProps) {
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
