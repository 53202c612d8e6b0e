import { exchanging, notify, useExchange, useNotice, useTill } from '../../../till/page-till'
import { hearKeys, isModifier, pressAgain } from '../../../ui/heard-keys'
import { createTypeAhead } from '../../../ui/type-ahead'
import { useDesk } from '../desk'
import { awaitedChoice } from '../events/awaited-choice'
import { lettingGo } from '../letting-go'
import { areSeatsUnderWay, seatsHeld } from '../seating/seat-keys'
import { isInPart } from '../tender/use-own-keys'
import { counterText } from '../text'
import { awaitedHouse, awaitedSale, until } from './awaited'
import type { CommandName } from './key-table'
import { commandOf, focusPlace, rowOf } from './keys'
import { carriesOut, isAnswerAgain } from './one-press'
import { awaitedForm } from './use-form-action'

/*
 * Nothing that a hand does at the counter gets lost or overtakes what was done before it: keys and clicks that need an
 * answer of the cluster wait for it, and all keys behind them wait, too, with what they type into a field.
 */

const typeAhead = createTypeAhead({
  onForgotten() {
    const { notice } = useNotice.getState()
    const { keysForgotten } = counterText
    notify(
      notice
        ? { ...notice, next: `${notice.next} ${keysForgotten.besides}` }
        : { tone: 'warn', what: keysForgotten.what, next: keysForgotten.next },
    )
  },
})

/** Does what a click asks for, as soon as the basket is as the keys before it said. */
export function inTurn(carryOut: () => void): void {
  if (!typeAhead.keep({ awaited: awaitedAll, carryOut })) carryOut()
}

/** Adds or removes a ticket by a click. It never overtakes an Enter that waits: the ticket is the next customer's then. */
export function behindKeys(carryOut: () => void): void {
  if (!typeAhead.keep({ awaited: awaitedBefore, carryOut })) carryOut()
}

/** Has every key of the page wait for its turn, until the function that is returned is called. */
export function keepKeysInTurn(): () => void {
  const stopHearing = hearKeys('type-ahead', event => {
    if (isModifier(event)) return false
    // A key that is kept down was meant once, and for what was there when it went down.
    if (event.repeat) return typeAhead.isKeeping()
    if (isAnswerAgain(event)) return true
    carriesOut(event)
    return typeAhead.keep({
      awaited: () => awaitedBy(event),
      carryOut() {
        carriesOut(event)
        pressAgain(event, 'type-ahead')
      },
    })
  })
  // What was typed ahead belongs to the field that its key opens, and not to one that is pointed at meanwhile.
  const onPointerDown = ({ target }: PointerEvent) => {
    if (focusPlace(target instanceof Element ? target : null) === 'text') typeAhead.forget()
  }
  window.addEventListener('pointerdown', onPointerDown, { capture: true })
  return () => {
    stopHearing()
    window.removeEventListener('pointerdown', onPointerDown, { capture: true })
    typeAhead.forget()
  }
}

/** What can be done while seats are still being held: quick keys go together, and what is typed is there at once. */
const needNoBasket = new Set<CommandName>([
  ...(['price', 'takeAway', 'type', 'erase', 'best', 'accessible'] as const),
  ...(['search', 'move', 'offer', 'zoom', 'printAgain', 'document', 'receipt'] as const),
])

/** A list that is walked through with the keyboard, seat after seat. */
const walked = '[role="listbox"][aria-multiselectable]'

function awaitedBy(event: KeyboardEvent): Promise<boolean> | undefined {
  const focused = document.activeElement
  const place = focusPlace(focused)
  // What is typed behind Enter belongs to no search and no form any more, wherever the focus still is.
  const isInForm = focused !== null && isInPart(focused)
  const answer = awaitedChoice() ?? awaitedForm() ?? (isInForm ? awaitedSale(useTill) : undefined)
  if (answer && place !== 'apart') return answer
  const command = commandOf(event, place)
  // Enter ends whatever form it is pressed in; what else is no command is typed into a field, or walks through a list.
  const isOwn = !command && (event.key !== 'Enter' || focused?.matches(walked))
  if (place === 'apart' || isOwn || (command && rowOf(command.does).group === 'everywhere')) return undefined
  return command && needNoBasket.has(command.does) ? awaitedBefore() : awaitedAll()
}

/** The customer before, and the event that was just chosen. */
const awaitedBefore = () =>
  awaitedForm() ??
  lettingGo() ??
  awaitedSale(useTill) ??
  exchanging.goingBack() ??
  awaitedExchange() ??
  awaitedHouse()

const awaitedAll = () => awaitedBefore() ?? awaitedBasket()

/** The word on an exchange; a card that it asks for is another question. */
function awaitedExchange(): Promise<boolean> | undefined {
  const isOnItsWay = () => {
    const stands = useExchange.getState().exchange?.stands.is
    return useTill.getState().sale.step === 'exchanging' && (stands === 'choosing' || stands === 'sending')
  }
  if (!isOnItsWay()) return undefined
  return until(() => !isOnItsWay(), useTill, useExchange).then(
    () => useTill.getState().sale.step === 'open' && useExchange.getState().done !== undefined,
  )
}

/** The basket as the keys before asked for it: whatever is done with it is about those tickets, too. */
function awaitedBasket(): Promise<boolean> | undefined {
  if (!areSeatsUnderWay()) return undefined
  const { notice: before } = useNotice.getState()
  return seatsHeld()
    .then(() => until(() => !areSeatsUnderWay(), useTill, useDesk))
    .then(() => {
      const { notice } = useNotice.getState()
      return notice === undefined || notice === before
    })
}
