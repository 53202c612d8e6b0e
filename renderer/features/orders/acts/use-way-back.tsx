import { useState } from 'react'
import { isOwnMethod } from '#shared/orders/payment-methods'
import type { waysBack } from '#shared/orders/way-back'
import type { RefundMethod } from '#shared/selling/tender'
import { drivesCards } from '../../../stores/card-terminal'
import { useOwnMethods } from '../../../stores/own-methods'
import { useTerminal } from '../../../stores/terminal'
import { TextField } from '../../../ui/field'
import { formatMoney } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { methodLabel } from '../../../ui/text/method-names'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { keyOf } from '../../selling/keys/keys'
import { Choices } from './form'

type RefundMethodChoice = RefundMethod['method']
const usualWays: readonly RefundMethodChoice[] = ['cash', 'card', 'gift', 'transfer']

/**
 * Manages a form's choice of refund method. `way` and `to` are undefined when several parts are refunded to their
 * original methods (`came`).
 * @param wantsOtherWay default to cash, or to no method if the payment was in cash
 * @param mustChoose start with no method, because the original payment method is unknown
 * @param isDonation the money is already a donation
 * @param thirdParty the refund method of a third party that holds the money
 * @param paid the order's payments. Those of the venue's own methods that they used are offered too
 * @param isDue the form pays a refund that is already due
 * @param isStripe a card refund goes through Stripe. A reference would record it as made by hand, and send no money
 */
export function useWayBack(
  came: ReturnType<typeof waysBack>,
  currency: string,
  {
    wantsOtherWay = false,
    mustChoose = false,
    isDonation = false,
    thirdParty = undefined as RefundMethodChoice | undefined,
    paid = [] as readonly { method: string }[],
    isDue = false,
    isStripe = false,
  } = {},
) {
  const [isUnchosen, setUnchosen] = useState(
    mustChoose || (wantsOtherWay && came.every(({ to }) => to.method === 'cash')),
  )
  /** The refund method that the cashier has chosen instead of the original ones. */
  const [other, setOther] = useState<{ way: RefundMethodChoice; reference: string } | undefined>(
    wantsOtherWay && !isUnchosen ? { way: 'cash', reference: '' } : undefined,
  )
  /** The user may just be passing over a method with the arrow keys, so those keys leave the focus in the list. */
  const [isPicked, setPicked] = useState(false)
  const takesDonations = useTerminal(({ welcome }) => welcome?.goods?.takesDonations)
  const ways: readonly RefundMethodChoice[] = [
    ...usualWays,
    ...new Set(paid.map(({ method }) => method).filter(isOwnMethod)),
    ...(takesDonations && !isDonation ? (['donation'] as const) : []),
    ...(thirdParty ? [thirdParty] : []),
  ]
  const retired: string[] = useOwnMethods().flatMap(own => (own.isRetired ? own.method : []))
  const [only] = came.length === 1 ? came : []
  const way = other?.way ?? only?.to.method
  const reference = other?.reference ?? (only?.to.method === 'gift' ? only.to.code : '')
  const isDriven = way === 'card' && drivesCards()
  function chooseWay(value: RefundMethodChoice | 'as-paid') {
    setUnchosen(false)
    setPicked(!document.activeElement?.matches('[type=radio]:focus-visible'))
    setOther(value === 'as-paid' || value === only?.to.method ? undefined : { way: value, reference: '' })
  }
  useOwnKeys({ [keyOf('card')]: () => way === 'card' || chooseWay('card') })
  const isOwn = way !== undefined && isOwnMethod(way)
  const said = reference.trim()
  const to =
    way === 'gift'
      ? { method: way, code: said }
      : way === 'card' || way === 'transfer' || isOwn
        ? { method: way, ...(said && { reference: said }) }
        : way && { method: way }
  const choices = (
    <Choices<RefundMethodChoice | 'as-paid'>
      label={ordersText.method}
      value={isUnchosen ? undefined : (way ?? 'as-paid')}
      options={[
        ...(only || mustChoose
          ? []
          : [
              {
                value: 'as-paid' as const,
                label: ordersText.asPaid,
                hint: came
                  .map(part => `${methodLabel(part.to)} ${formatMoney(part.amountMinor, currency)}`)
                  .join(', '),
              },
            ]),
        ...ways.map(value => ({
          value,
          label: methodLabel(value),
          hint: retired.includes(value) ? ordersText.retiredMethod : undefined,
          keys: value === 'card' ? keyOf('card') : undefined,
        })),
      ]}
      onValue={chooseWay}
    />
  )
  const referenceField = ((way === 'card' && !isStripe) || way === 'gift' || way === 'transfer' || isOwn) && (
    <TextField
      key={way}
      autoFocus={way === 'gift' && isPicked}
      label={way === 'gift' ? ordersText.giftCode : ordersText.optionally(ordersText.reference)}
      hint={
        way === 'gift'
          ? ordersText.codeMissing
          : isDriven
            ? ordersText.referenceByHand
            : isOwn && !isDue && ordersText.dueWithoutReference
      }
      data-takes-scans="any-code"
      data-awaits-scan={way === 'gift' || undefined}
      maxLength={80}
      size="touch"
      value={reference}
      onValue={typedNow => setOther({ way, reference: typedNow })}
    />
  )
  return { way, to, isUnchosen, isCodeMissing: way === 'gift' && said === '', choices, referenceField }
}
