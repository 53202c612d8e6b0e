import { useState } from 'react'
import { useLocation } from 'wouter'
import { newId } from '#shared/base/ids'
import { readableAddress } from '#shared/base/readable-address'
import type { WaitingListRow } from '#shared/waiting/contract'
import { placesBySection } from '../../sale/rules/row-seats'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Card } from '../../ui/card'
import type { Chord } from '../../ui/chord'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { KeyedButton } from '../../ui/keyed-button'
import { keysWaitFor } from '../../ui/next-screen'
import { keepChoice } from '../../ui/order-origin'
import { orderPath, withForm } from '../../ui/paths'
import { formatMoney } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { usePageKeys } from '../../ui/use-page-keys'
import { PaymentLink } from '../payments/payment-link'

const text = laterText.waitingText

/** A waiting-list entry: what to tell the customer, and the available actions. */
export function EntryActions(props: {
  eventId: string
  currency: string
  entry: WaitingListRow
  onAct(): void
  onAmend(): void
}) {
  const { eventId, currency, entry, onAct, onAmend } = props
  const { username, name, phone, email, standing: status, offer, orderId, isHere } = entry
  const { count, ticketType, hasWheelchair, maySitApart } = entry
  const { waiting } = terminal
  const [, navigate] = useLocation()
  const { state, run } = useAction(async (call: () => Promise<unknown>) => {
    onAct()
    await call()
  })
  const [isAmendRefused, setAmendRefused] = useState(false)
  usePageKeys({ 'Alt+W': offer && (() => setAmendRefused(true)) }, { keepsFocus: true })
  const step = () => ({ eventId, username, operationId: newId() })
  async function openOrder(id: string, options?: ReturnType<typeof withForm>) {
    keepChoice(username)
    navigate(orderPath(id), options)
  }
  const act = (keys: Chord, label: string, call: () => Promise<unknown>, question?: string | false) => (
    <KeyedButton
      keys={keys}
      className="justify-between!"
      onPress={() => confirmIfNeeded(question, () => keysWaitFor(run(call)))}
    >
      {label}
    </KeyedButton>
  )
  return (
    <Card title={name}>
      <div className="grid grid-cols-1 gap-1.5 px-4 py-2.5">
        <p className="break-words">{[phone, readableAddress(email)].filter(Boolean).join(' · ')}</p>
        {offer && (
          <p className="text-ink-soft">
            {placesBySection(offer.places)} · {formatMoney(offer.totalMinor, currency)}
          </p>
        )}
        {offer?.takenFrom && <p className="text-meta text-warn">{text.takenFrom(offer.takenFrom)}</p>}
        {offer && isAmendRefused && <Callout tone="warn" title={text.hasOffer} />}
        <ConfirmPrompt answers={text.answers} />
        <FailureCallout state={state} />
        {orderId &&
          offer &&
          act('Alt+B', laterText.pickUpsText.acts.pay, () => openOrder(orderId, withForm('collect')))}
        {orderId && act('Alt+O', text.acts.open, () => openOrder(orderId))}
        {status !== 'bought' &&
          act(
            'Alt+H',
            isHere ? text.acts.left : text.isHere,
            () => waiting.setHere({ ...step(), isHere: !isHere }),
            isHere && text.askLeft(name),
          )}
        {offer ? (
          <>
            {act('Alt+C', text.standing.coming, () => waiting.noteCall({ ...step(), outcome: 'coming' }))}
            {act(
              'Alt+U',
              text.standing['no-answer'],
              () => waiting.noteCall({ ...step(), outcome: 'no-answer' }),
              status === 'coming' && text.askNotComing(name),
            )}
            {act('Alt+X', text.acts.passOn, () => waiting.passOn(step()), text.askPassOn(name))}
          </>
        ) : (
          <>
            {status === 'waiting' && act('Alt+W', text.acts.amend, async () => onAmend())}
            {(status === 'lapsed' || status === 'bought') &&
              act('Alt+W', text.acts.again, () =>
                isHere && status === 'lapsed'
                  ? waiting.setHere({ ...step(), isHere })
                  : waiting.enter({
                      ...step(),
                      count,
                      ticketType,
                      hasWheelchair,
                      maySitApart,
                      phone,
                      isHere,
                    }),
              )}
            {act('Delete', text.acts.remove, () => waiting.remove(step()), text.askRemove(name))}
          </>
        )}
        {orderId && offer && <PaymentLink orderId={orderId} keys="Alt+L" />}
      </div>
    </Card>
  )
}
