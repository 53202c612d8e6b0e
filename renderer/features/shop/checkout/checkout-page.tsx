import { X } from 'lucide-react'
import { Link } from 'wouter'
import type { CustomerBasket } from '#shared/audience/contract'
import type { ShopOutput } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import { Timer } from '../basket/timer'
import { CodeForm } from '../parts/code-form'
import { Amount, BackLink, Button, cardLook, linkLook, Title } from '../parts/controls'
import { Message, ToProgramme } from '../parts/pending'
import { Problem } from '../parts/problem'
import { shop } from '../state/client'
import { useLoaded } from '../state/use-loaded'
import { useVenue } from '../state/venue'
import { useVisit } from '../state/visit'
import { money, named, text, words } from '../words'
import { BasketLines } from './basket-lines'
import { DetailsForm } from './details-form'
import { edit, useDraft } from './draft'

export function CheckoutPage() {
  const { basket, orders } = useVisit()
  if (basket) return <Checkout basket={basket} />
  // The back button leads here after paying, and so does a second tab.
  const [last] = orders
  return (
    <Message {...text.basket.empty}>
      <ToProgramme />
      {last && !last.isUnpaid && (
        <Link href={shopPaths.order(last.token)} className={`${linkLook} py-2.5`}>
          {text.order.viewLast}
        </Link>
      )}
    </Message>
  )
}

function Checkout({ basket }: { basket: CustomerBasket }) {
  const { codes, donationMinor: chosenMinor } = useDraft()
  // The venue may have changed its amounts since the customer chose one.
  const donationMinor = useVenue().donationsMinor.includes(chosenMinor) ? chosenMinor : 0
  const extras = { orderId: basket.orderId, codes, donationMinor }
  const key = JSON.stringify([extras, basket.lines])
  const { value, failure, reload } = useLoaded(key, async () => ({ key, bill: await shop.quote(extras) }))
  const say = text.checkout

  async function addCode(code: string) {
    const wanted = [...new Set([...codes, code])]
    await shop.quote({ ...extras, codes: wanted })
    edit({ codes: wanted })
  }

  return (
    <>
      <BackLink href={shopPaths.programme}>{say.addMore}</BackLink>
      <Title>{say.title}</Title>
      <div className="grid items-start gap-4 md:grid-cols-2 lg:gap-6">
        <section
          tabIndex={-1}
          aria-label={text.basket.title}
          className={`${cardLook} grid gap-3 p-4 outline-none!`}
        >
          <div className="flex flex-wrap items-center justify-between gap-x-3">
            <h2 className="text-title">{text.basket.title}</h2>
            <Timer />
          </div>
          <BasketLines basket={basket} />
          <div className="grid gap-2 border-line border-t pt-1">
            {codes.length < 2 && <CodeForm question={say.hasCode} label={say.code} onCode={addCode} />}
            {codes.map(code => (
              <p key={code} className="flex items-center justify-between rounded-control bg-ok-soft pl-3">
                <bdi>{code}</bdi>
                <Button
                  kind="quiet"
                  icon={X}
                  aria-label={words.guestText.basket.remove(code)}
                  onClick={() => edit({ codes: codes.filter(other => other !== code) })}
                />
              </p>
            ))}
          </div>
          <Problem failure={failure} />
          {value && failure === undefined && <Bill bill={value.bill} />}
        </section>
        <DetailsForm
          basket={basket}
          bill={value?.key === key ? value.bill : undefined}
          billFailure={failure}
          onRefused={reload}
        />
      </div>
    </>
  )
}

function Bill({ bill }: { bill: ShopOutput<'quote'> }) {
  const { currency, discounts, addedTaxes, donationMinor, feeMinor, giftMinor } = bill
  const say = text.checkout
  const row = (label: string, minor: number, className?: string) => (
    <Amount key={label} label={label} className={className}>
      {money(minor, currency)}
    </Amount>
  )
  return (
    <div aria-live="polite" className="grid gap-1">
      {discounts.map(({ name, amountMinor }) => row(named(name), -amountMinor))}
      {addedTaxes.map(({ name, amountMinor }) => row(name, amountMinor))}
      {donationMinor > 0 && row(say.donation, donationMinor)}
      {row(words.guestText.basket.total, bill.totalMinor, 'text-title')}
      {feeMinor > 0 && (
        <p className="text-right text-ink-soft">
          {words.guestText.basket.withFees(money(feeMinor, currency))}
        </p>
      )}
      {giftMinor > 0 && [row(say.giftCard, -giftMinor), row(say.leftToPay, bill.cardMinor, 'text-tender')]}
    </div>
  )
}
