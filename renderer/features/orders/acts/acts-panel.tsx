import { useEffect, useLayoutEffect, useReducer, useState } from 'react'
import { useLocation } from 'wouter'
import { unplaced } from '#shared/cancelling/called-off'
import { hasDonation, keptGoods } from '#shared/codes/goods'
import type { OrderView } from '#shared/orders/find-orders'
import type { TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { exchangeInForce } from '../../../sale/exchange/exchange-store'
import { exchanging, useAsking, useExchange } from '../../../sale/page-till'
import { asksPaperFirst, useDrawerQuestion } from '../../../stores/drawers'
import { useIsLocked } from '../../../stores/missing'
import { useIsEnabled } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { chordOf } from '../../../ui/chord'
import { focusPlace } from '../../../ui/focus-place'
import { LockedCallout } from '../../../ui/locked-callout'
import { orderOrigin } from '../../../ui/order-origin'
import { isPaletteOpen } from '../../../ui/overlay'
import { askedForm, counterPath } from '../../../ui/paths'
import { noteIgnoredKey } from '../../../ui/stray-enter'
import { ordersText } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import { DrawerQuestion } from '../../selling/drawer/drawer-question'
import { partsKept } from '../../selling/tender/tender-store'
import type { TicketSelection } from '../order/use-choice'
import { type ActName, actsOf, type FormName, type OrderAction, otherWayKey } from '../rules/acts'
import { ticketKey } from '../rules/ticket-key'
import { ActForm } from './act-form'
import { ActList, whyNotText } from './act-list'
import { dueInCashMinor, dueInWords, leavesAtOnce, newCardMinor, payBack } from './called-off-acts'
import { type ActFormProps, Form } from './form'
import { Overdrawn } from './refund-parts'
import { StepCard } from './step-card'
import { steps, takeOverChange, useOpenAct } from './steps'

const tickMs = 1_000
/** These actions apply to all tickets unless some are ticked. */
const forAll: ReadonlySet<ActName> = new Set(['reprint', 'swap'])
/** These actions need a selection of tickets. They use the scanned ticket unless other tickets are ticked. */
const forChosen: ReadonlySet<ActName> = new Set(['refund', 'part', 'fewer', 'price'])
const isTyping = () =>
  document.activeElement?.matches('input:not([type=checkbox], [type=radio]), textarea') === true

/** In the reservation change and postponement forms, digit keys still select tickets unless a PIN is required. */
const digitsChoose = (name: ActName) =>
  (name === 'give-up' || (forChosen.has(name) && name !== 'refund')) &&
  !document.querySelector('input[type=password]')

/** The actions currently available for the order, each with its shortcut. The selected action's form replaces the list. */
export function ActsPanel({ view, choice }: { view: OrderView; choice: TicketSelection }) {
  const { orderId } = view.order
  const nowMs = useNow(tickMs)
  const [, navigate] = useLocation()
  const open = useOpenAct(state => (state.orderId === orderId ? state.name : undefined))
  const [, redraw] = useReducer((times: number) => times + 1, 0)
  function setOpen(name: FormName | undefined) {
    useOpenAct.setState({ orderId, name })
    // Force a render. A key press queued for this page arrives before React has subscribed to the store, and the next key
    // press must reach the form.
    redraw()
  }
  /** Whether digit keys are selecting tickets for the open action. If so, its form is not shown until Enter is pressed. */
  const [isChoosing, setChoosing] = useState(false)
  /** The reason the last key press had no effect. */
  const [idleKey, setIdleKey] = useState<string>()
  const isLocked = useIsLocked('order', orderId)
  const automaticCreditMinor = useIsEnabled('entries') ? (view.automaticCreditMinor ?? 0) : 0
  const offered = { ...view, automaticCreditMinor }
  const acts = isLocked ? [] : actsOf({ ...offered, nowMs })
  const { tickets: chosen, goods: chosenGoods } = choice
  const meant = chosen.length > 0 ? chosen : keptLines(view.order)
  const step = steps.store()
  const isBusy = step.is === 'sending'
  const isAskedForShift = useDrawerQuestion(state => state.question !== undefined)
  const asking = useAsking(isBusy ? step.step.operationId : undefined)
  // The form closes when its action is no longer possible, because it was completed here or elsewhere.
  const opened = acts.find(({ name, whyNot }) => name === open && !whyNot)
  const isNoneChosen = chosen.length + chosenGoods.length === 0
  const mustChoose = opened !== undefined && forChosen.has(opened.name) && (isNoneChosen || isChoosing)

  useEffect(() => void steps.resume(), [])
  // Key presses queued for this page arrive before its passive effects run, and must reach the form.
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each order
  useLayoutEffect(() => {
    const begun =
      askedForm('settle', 'collect') ??
      (['collect', 'deposit'] as const).find(name => hasParts(`${name} ${orderId}`))
    if (begun && !asksPaperFirst()) setOpen(begun)
    return () => useOpenAct.setState(now => (now.orderId === orderId ? { name: undefined } : now))
  }, [orderId])
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each order
  useEffect(() => {
    takeOverChange(view.order)
    return () => {
      // Clear the result, so that the next person to open the order does not see the refund instruction and pay twice.
      const last = steps.store.getState()
      if ((last.is === 'done' || last.is === 'refused') && last.step.orderId === orderId) steps.clear()
    }
  }, [orderId])

  // Listen before the first paint, because an experienced cashier starts typing immediately.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.defaultPrevented || isPaletteOpen()) return
      const chord = chordOf(event)
      const act = acts.find(({ key }) => key === chord && !(key === 'Delete' && isTyping()))
      // The open menu handles its own keys, except for the shortcuts that it lists.
      if (!act && event.target instanceof Element && event.target.closest('[role=menu]')) return
      const isIdleEnter = chord === 'Enter' && focusPlace(document.activeElement) === 'page'
      const isCounterKey =
        !isLocked && !act && !opened && (isIdleEnter || /^(F[1-9]|F10|Ctrl\+[DZ])$/.test(chord))
      setIdleKey(isCounterKey ? ordersText.actFirst : act?.whyNot && whyNotText(act.whyNot))
      if (act) {
        event.preventDefault()
        if (act.whyNot) noteIgnoredKey()
        else if (!isBusy && !event.repeat) choose(act.name)
      } else if (/^\d$/.test(chord) && !isTyping() && (!opened || mustChoose || digitsChoose(opened.name))) {
        event.preventDefault()
        choice.byDigit(Number(chord))
        setChoosing(mustChoose)
      } else if (chord === 'Escape') {
        event.preventDefault()
        if (opened) setOpen(undefined)
        else navigate(orderOrigin()?.path ?? '/orders')
      }
    }
    window.addEventListener('keydown', onKeyDown)
    return () => window.removeEventListener('keydown', onKeyDown)
  })

  function choose(name: ActName) {
    if (asksPaperFirst()) return
    steps.clear()
    setChoosing(false)
    if (forChosen.has(name) && isNoneChosen && choice.scanned && !choice.isOfParty)
      choice.toggle(ticketKey(choice.scanned))
    // The counter shows one performance at a time, so every date of a season ticket would get a seat for that one night.
    const spansSeason = new Set(meant.flatMap(line => (line.season ? line.eventId : []))).size > 1
    const movesSeats = name === 'exchange' || name === 'seats'
    if (movesSeats && spansSeason) setIdleKey(ordersText.dateByDate)
    else if (movesSeats) choosePlaces(meant)
    else if (name === 'more') choosePlaces([])
    else if (name === 'money-back' && leavesAtOnce(view.order)) payBack(view.order)
    else setOpen(name)
  }

  /** The cashier picks the new places at the counter, with its usual map and keys. */
  function choosePlaces(given: readonly TicketLine[]) {
    const [first] = meant
    // If the previous customer is still being served, the counter stays on their performance.
    const isBegun = first && exchanging.begin(view.order, given) && exchangeInForce(useExchange.getState())
    const isOver = view.over?.some(({ eventId }) => eventId === first?.eventId)
    if (isBegun && !isOver) navigate(counterPath(first.eventId))
    else navigate('/counter')
  }

  function nameOf({ name, key }: OrderAction): string {
    if (name === 'collect' && view.order.invoice) return ordersText.payInvoice
    if (name === 'exchange') return ordersText.exchangeThese(ordersText.tickets(meant.length))
    if (name === 'money-back') return `${ordersText.acts[name]}: ${dueInWords(view.order)}`
    if (name === 'gift-card') return ordersText.credit.issue(newCardMinor(offered), view.order.currency)
    if (name === 'other-date' && unplaced(view.order).length > 0) return ordersText.giveAPlace
    if (name === 'give-up' && view.order.lines.length === 0) return ordersText.placeOrMoney
    return key === otherWayKey ? ordersText.payOtherWay : ordersText.acts[name]
  }

  const cashDueMinor = dueInCashMinor(view.order)
  const form = {
    view: offered,
    chosen,
    chosenGoods,
    busy: isBusy || isAskedForShift,
    onLeave: () => setOpen(undefined),
  }
  return (
    <>
      <DrawerQuestion />
      {/* Hidden rather than unmounted, so that the action's form keeps its input. */}
      <section hidden={isAskedForShift} className="shrink-0 p-4">
        {'step' in step && step.step.orderId === orderId && <StepCard state={step} order={view.order} />}
        {idleKey && (
          <p role="alert" className="mb-2 text-meta text-warn">
            {idleKey}
          </p>
        )}
        {mustChoose && !asking ? (
          <ChooseFirst
            {...form}
            title={ordersText.acts[opened.name]}
            onChooseAll={choice.all}
            onChosen={() => setChoosing(false)}
          />
        ) : open && opened && !asking ? (
          <ActForm key={open} name={open} {...form} chosen={forAll.has(open) ? meant : chosen} />
        ) : (
          <>
            <h2 className="mb-2 text-panel">{ordersText.actsTitle}</h2>
            {cashDueMinor > 0 && <Overdrawn aboutToPayMinor={cashDueMinor} />}
            {isLocked ? (
              <LockedCallout kind="order" />
            ) : acts.length === 0 ? (
              <p className="text-ink-faint">
                {view.order.status === 'other' ? ordersText.ofLaterRelease : ordersText.noActs}
              </p>
            ) : (
              <ActList acts={acts} nameOf={nameOf} disabled={isBusy} onChoose={choose} />
            )}
          </>
        )}
      </section>
    </>
  )
}

/** Whether any part payments have been entered for this payment. */
const hasParts = (about: string) => partsKept(about).length > 0

/** Shown before the form for an action that needs a selection of tickets. Digits select tickets until Enter is pressed. */
function ChooseFirst(props: ActFormProps & { title: string; onChooseAll(): void; onChosen(): void }) {
  const { view, chosen, chosenGoods, title, onChooseAll, onChosen, onLeave } = props
  const goods = keptGoods(view.order)
  const keepsDonation =
    hasDonation({ goods }) &&
    (keptLines(view.order).length > 0 || goods.some(({ kind }) => kind !== 'donation'))
  return (
    <Form
      title={title}
      confirm={ordersText.goOn}
      busy={false}
      disabled={chosen.length + chosenGoods.length === 0}
      onConfirm={onChosen}
      onLeave={onLeave}
    >
      <p className="text-ink-soft">
        {view.order.goods && view.order.status === 'sold' ? ordersText.nothingChosen : ordersText.noneChosen}
      </p>
      <Button size="touch" keys="0" onClick={onChooseAll}>
        {goods.length > 0 && view.order.status === 'sold'
          ? keepsDonation
            ? ordersText.allButDonation
            : ordersText.everything
          : ordersText.allOf(keptLines(view.order).length)}
      </Button>
    </Form>
  )
}
