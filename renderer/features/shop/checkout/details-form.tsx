import { Lock, Ticket } from 'lucide-react'
import { type FormEvent, type ReactNode, useState } from 'react'
import { flushSync } from 'react-dom'
import { useLocation } from 'wouter'
import type { CustomerBasket } from '#shared/audience/contract'
import { isMailAddress } from '#shared/base/mail-address'
import type { ShopOutput } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import { Choices } from '../../audience/parts/controls'
import { Button, cardLook, EmailField, Field, linkLook } from '../parts/controls'
import { Problem } from '../parts/problem'
import { shop } from '../state/client'
import { useCall } from '../state/use-call'
import { useShop, useVenue } from '../state/venue'
import { refreshVisit } from '../state/visit'
import { money, text, words } from '../words'
import { edit, useDraft } from './draft'

interface DetailsFormProps {
  basket: CustomerBasket
  /** Undefined until the basket has been priced with the current codes and donation. */
  bill: ShopOutput<'quote'> | undefined
  billFailure: unknown
  onRefused(): void
}

export function DetailsForm({
  basket: { orderId, currency },
  bill,
  billFailure,
  onRefused,
}: DetailsFormProps) {
  const venue = useVenue()
  const language = useShop(state => state.language) ?? 'en'
  const draft = useDraft()
  const [, navigate] = useLocation()
  const { run, isBusy, failure } = useCall()
  const [isChecked, setChecked] = useState(false)
  const say = text.checkout
  const problems = {
    name: draft.name.trim() ? undefined : words.guestText.problems.name,
    email: isMailAddress(draft.email.trim()) ? undefined : words.guestText.problems.email,
    terms: draft.acceptsTerms || !venue.hasTerms ? undefined : say.mustAccept,
  }
  const shown = isChecked ? problems : undefined

  async function pay({ totalMinor, cardMinor, donationMinor }: ShopOutput<'quote'>) {
    const { name, email, codes, wantsNewsletter } = draft
    try {
      const { token, payUrl } = await shop.pay({
        name,
        email,
        codes,
        donationMinor,
        wantsNewsletter,
        acceptsTerms: true,
        orderId,
        totalMinor,
        cardMinor,
        language,
      })
      edit({ orderToken: token })
      if (payUrl) location.assign(payUrl)
      else navigate(shopPaths.order(token), { replace: true })
    } catch (refusal) {
      onRefused()
      await refreshVisit()
      throw refusal
    }
  }

  function submit(event: FormEvent<HTMLFormElement>) {
    event.preventDefault()
    // A code that was typed but not applied would change the price, so it comes first.
    const code = document.querySelector<HTMLInputElement>('input[name=code]')
    if (code?.value.trim()) {
      code.closest('details')?.setAttribute('open', '')
      code.focus()
      return code.form?.requestSubmit()
    }
    flushSync(() => setChecked(true))
    const invalid = event.currentTarget.querySelector<HTMLElement>('[aria-invalid=true]')
    if (invalid) invalid.focus()
    else if (bill) void run(() => pay(bill))
  }

  return (
    <form
      noValidate
      onSubmit={submit}
      aria-label={say.details}
      className={`${cardLook} grid grid-cols-1 gap-4 p-4`}
    >
      <h2 className="text-title">{say.details}</h2>
      <Field
        name="name"
        label={say.name}
        autoComplete="name"
        maxLength={120}
        required
        value={draft.name}
        onValue={name => edit({ name })}
        error={shown?.name}
      />
      <EmailField value={draft.email} onValue={email => edit({ email })} error={shown?.email} />
      {venue.donationsMinor.length > 0 && (
        <div className="grid gap-2">
          <p aria-hidden className="font-semibold">
            {say.donate}
          </p>
          <Choices
            label={say.donate}
            value={String(draft.donationMinor)}
            options={[0, ...venue.donationsMinor].map(minor => [
              String(minor),
              minor ? money(minor, currency, 'short') : say.noDonation,
            ])}
            onValue={minor => edit({ donationMinor: Number(minor) })}
            className="flex-wrap"
          />
        </div>
      )}
      <div>
        <Tick isTicked={draft.wantsNewsletter} onTicked={wantsNewsletter => edit({ wantsNewsletter })}>
          {say.newsletter(venue.name)}
        </Tick>
        {venue.hasTerms && (
          <Tick
            isTicked={draft.acceptsTerms}
            onTicked={acceptsTerms => edit({ acceptsTerms })}
            error={shown?.terms}
          >
            {say.accept}
          </Tick>
        )}
        <p className="flex flex-wrap gap-x-4 pl-8">
          {venue.hasTerms && <LegalLink page="terms" />}
          {venue.hasPrivacy && <LegalLink page="privacy" />}
        </p>
      </div>
      <Problem failure={failure} />
      <Button
        type="submit"
        kind="primary"
        isLarge
        icon={bill?.cardMinor === 0 ? Ticket : Lock}
        aria-busy={isBusy || !bill}
        isOff={billFailure !== undefined}
      >
        {bill?.cardMinor === 0
          ? say[bill.giftMinor > 0 ? 'payByGift' : 'bookFree']
          : say.pay(bill ? money(bill.cardMinor, currency) : '…')}
      </Button>
      {bill?.cardMinor !== 0 && <p className="text-center text-ink-soft text-meta">{say.viaStripe}</p>}
    </form>
  )
}

const LegalLink = ({ page }: { page: 'terms' | 'privacy' }) => (
  <a href={shopPaths[page]} target="_blank" rel="noreferrer" className={`${linkLook} py-1`}>
    {text[page]}
  </a>
)

function Tick(props: {
  isTicked: boolean
  onTicked(isTicked: boolean): void
  error?: string | undefined
  children: ReactNode
}) {
  const { isTicked, onTicked, error, children } = props
  return (
    <label className="flex cursor-pointer gap-3 py-2">
      <input
        type="checkbox"
        checked={isTicked}
        onChange={event => onTicked(event.target.checked)}
        aria-invalid={error !== undefined}
        className="size-5 shrink-0 accent-accent-fill"
      />
      <span>
        {children} {error && <strong className="block font-medium text-danger">{error}</strong>}
      </span>
    </label>
  )
}
