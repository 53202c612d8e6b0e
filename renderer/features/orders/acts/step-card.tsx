import { type ReactNode, useEffect } from 'react'
import type { Order } from '#shared/orders/order'
import { dueBackMinor } from '#shared/orders/order-rules'
import { outcomes, useAsking } from '../../../sale/page-till'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Spinner } from '../../../ui/spinner'
import { formatMoney } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { ordersText } from '../../../ui/text/later'
import { moneyBackOf, paysCash } from './money-back'
import { Overdrawn } from './refund-parts'
import { orderAfter, type StepState } from './step-store'
import { steps } from './steps'

/** The state of the requested step: in progress, done, refused or being checked. */
export function StepCard({ state, order: onPage }: { state: StepState; order: Order }) {
  const order = state.is === 'done' ? orderAfter(state, onPage) : onPage
  const asking = useAsking(state.is === 'sending' ? state.step.operationId : undefined)
  const found =
    state.is === 'not-done' || (state.is === 'done' && state.checked) ? state.step.operationId : undefined
  useEffect(() => {
    if (found) outcomes.shown(found)
  }, [found])
  switch (state.is) {
    case 'none':
      return null
    case 'sending':
      return (
        asking && (
          <Told tone="warn" title={ordersText.checking}>
            <span className="flex items-center gap-2">
              <Spinner size={14} />
              {ordersText.checkingWhy} {ordersText.tries(asking.tries)}
            </span>
            {asking.why && <p className="mt-1">{asking.why}</p>}
          </Told>
        )
      )
    case 'done':
      return (
        <Told tone="ok" title={state.step.did} canTidy>
          {state.checked && <p>{ordersText.doneBefore}</p>}
          {state.step.next && <p className="text-ink text-title">{state.step.next}</p>}
          {moneyBackOf(order, state.step.operationId).map((sentence, n) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two parts may read the same, and none moves
            <p key={n} className="text-ink text-title">
              {sentence}
            </p>
          ))}
          {dueBackMinor(order) > 0 && moneyBackOf(order, state.step.operationId).length === 0 && (
            <p className="text-ink text-title">{`${ordersText.dueBack}: ${formatMoney(dueBackMinor(order), order.currency)}`}</p>
          )}
          {paysCash(order, state.step.operationId) && <Overdrawn />}
          {state.step.changeMinor && (
            <p>
              {ordersText.changeNow}
              <span className="block text-change text-ok tabular-nums">
                {formatMoney(state.step.changeMinor, order.currency)}
              </span>
            </p>
          )}
        </Told>
      )
    case 'not-done':
      return (
        <Told tone="danger" title={ordersText.notDone} canTidy>
          <p>{ordersText.notDoneWhy}</p>
        </Told>
      )
    case 'refused': {
      const { what, next } = failureSentence(state.failure)
      return (
        <Told tone="danger" title={what} canTidy>
          <p>{next}</p>
        </Told>
      )
    }
  }
}

function Told(props: {
  tone: 'ok' | 'warn' | 'danger'
  title: string
  canTidy?: boolean
  children: ReactNode
}) {
  const { tone, title, canTidy = false, children } = props
  return (
    <div className="mb-3">
      <Callout tone={tone} title={title}>
        {children}
        {canTidy && (
          <Button kind="quiet" size="small" className="-ml-2.5 mt-1" onClick={steps.clear}>
            {ordersText.tidy}
          </Button>
        )}
      </Callout>
    </div>
  )
}
