import { type ReactNode, useEffect, useState } from 'react'
import { navigate } from 'wouter/use-hash-location'
import type { GoodsOnSale } from '#shared/codes/goods-contract'
import { useBasketTool } from '../../../sale/basket-tool'
import { currentBill, useBill, useTill } from '../../../sale/page-till'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { Kbd } from '../../../ui/kbd'
import { seasonTicketPath } from '../../../ui/paths'
import { amountText, basketText, counterText, formatMoney, named } from '../../../ui/text'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { closeTool, toggleTool } from '../basket/basket-tool'
import { LineForm } from '../basket/line-form'
import { clearDigits, useDesk } from '../desk'
import { keyOf } from '../keys/keys'
import { addArticle, donate } from './acts'
import { GiftSaleForm } from './gift-sale-form'
import { typedDonation } from './typed-donation'

const text = basketText.goods
const digits = [...'123456789']

/** Lists the goods sold alongside tickets. A digit adds a merchandise item, and the gift card key starts a gift card sale. */
export function GoodsList() {
  const onSale = useTerminal(state => state.welcome?.goods)
  const [isGift, setGift] = useState(false)
  const { currency = onSale?.currency ?? '' } = useBill()
  const isDonation = useBasketTool(({ tool }) => tool === 'donation')
  if (isDonation && onSale?.takesDonations) return <DonationForm currency={currency} />
  return isGift ? (
    <GiftSaleForm currency={currency} />
  ) : (
    <Choice onSale={onSale} onGift={() => setGift(true)} />
  )
}

function Choice({ onSale, onGift }: { onSale: GoodsOnSale | undefined; onGift(): void }) {
  const articles = onSale?.isRaised ? onSale.articles : []
  const add = (n: number) => articles[n] && addArticle(articles[n])
  const root = useOwnKeys({
    ...Object.fromEntries(digits.map((digit, n) => [digit, () => add(n)])),
    [keyOf('gift')]: onSale?.isRaised ? onGift : closeTool,
    Enter: closeTool,
    Escape: closeTool,
  })
  return (
    <section
      ref={root}
      aria-label={text.title}
      className="flex min-h-0 flex-col border-line border-t bg-sunken"
    >
      <header className="flex h-9 shrink-0 items-center justify-between pr-2 pl-4">
        <h2 className="text-label">{text.title}</h2>
        <Button kind="quiet" size="small" keys={counterText.keys.escape} onClick={closeTool}>
          {basketText.cancel}
        </Button>
      </header>
      {onSale?.isRaised ? (
        <ul className="overflow-y-auto">
          <Offer keyName={keyOf('gift')} name={`${text.sellGift}…`} onPress={onGift} />
          {onSale.takesDonations && (
            <Offer
              keyName={keyOf('donation')}
              name={`${text.donation}…`}
              onPress={() => toggleTool('donation')}
            />
          )}
          {onSale.takesDonations && (
            <Offer
              keyName={keyOf('season')}
              name={`${counterText.commands.season}…`}
              onPress={() => {
                closeTool()
                navigate(seasonTicketPath)
              }}
            />
          )}
          {articles.map(({ articleId, name, priceMinor, currency }, n) => (
            <Offer key={articleId} keyName={digits[n]} name={named(name)} onPress={() => add(n)}>
              {formatMoney(priceMinor, currency)}
            </Offer>
          ))}
        </ul>
      ) : (
        <p className="px-4 pb-3 text-ink-soft">{text.notRaised}</p>
      )}
    </section>
  )
}

function Offer(props: { keyName: string | undefined; name: string; children?: ReactNode; onPress(): void }) {
  const { keyName, name, children, onPress } = props
  return (
    <li className="border-line border-t">
      <button
        type="button"
        aria-keyshortcuts={keyName}
        onClick={onPress}
        className="grid h-11 w-full grid-cols-[--spacing(12)_minmax(0,1fr)_auto] items-center gap-x-2 px-4 text-left text-label hover:bg-hover focus-visible:-outline-offset-2"
      >
        <span>{keyName && <Kbd>{keyName}</Kbd>}</span>
        <span className="truncate">{name}</span>
        <span className="tabular-nums">{children}</span>
      </button>
    </li>
  )
}

/** Adds a donation of any amount to the basket. */
function DonationForm({ currency }: { currency: string }) {
  const [isWrong, setWrong] = useState(false)
  // If the typed amount leaves no change, it could be either the cash or the donation, so let the cashier decide.
  const [dropped] = useState(() => useDesk.getState().typed)
  useEffect(clearDigits, [])
  // The customer may say "keep the change" only after the sale is complete.
  const changeMinor = currentBill().itemCount === 0 && !dropped && useTill.getState().lastSale?.changeMinor
  return (
    <LineForm
      label={text.donation}
      hint={dropped ? text.noChange(dropped) : changeMinor ? text.lastChange : text.donationHint}
      suggested={changeMinor ? amountText(changeMinor, currency) : undefined}
      action={text.add}
      busy={false}
      problem={isWrong ? text.noDonation : undefined}
      onType={() => setWrong(false)}
      onSubmit={typed => {
        const priceMinor = typedDonation(typed, currency)
        if (priceMinor) donate({ kind: 'donation', priceMinor, currency })
        else setWrong(true)
      }}
    />
  )
}
