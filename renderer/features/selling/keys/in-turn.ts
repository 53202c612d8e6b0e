import { exchanging, useExchange, useNotice, useTill } from '../../../sale/page-till'
import { focusPlace } from '../../../ui/focus-place'
import { hearKeys, isModifier, pressAgain } from '../../../ui/heard-keys'
import { keysWaitFor } from '../../../ui/next-screen'
import { carriesOut, clicksBetween, isAnswerAgain } from '../../../ui/one-press'
import { createTypeAhead } from '../../../ui/type-ahead'
import { awaitedForm } from '../../../ui/use-form-action'
import { isInPart } from '../../../ui/use-own-keys'
import { useDesk } from '../desk'
import { awaitChoice, awaitedChoice } from '../events/awaited-choice'
import { searchInProgress } from '../events/search-field'
import { lettingGo } from '../letting-go'
import { areSeatsUnderWay, seatsHeld } from '../seating/seat-keys'
import { awaitedInventory, awaitedSale, until } from './awaited'
import type { KeyCommandName } from './key-table'
import { commandOf, rowOf } from './keys'
import { followUnread, sayKeysIgnored } from './unread'

/*
 * Keeps the cashier's input in order, without losing any of it. A key press or click that depends on a response from the
 * cluster waits for that response. All later input also waits, including text typed into a field.
 */

const typeAhead = createTypeAhead({ onForgotten: sayKeysIgnored })

/** Runs a click's action once the basket reflects all earlier key presses. */
export function inTurn(carryOut: () => void): void {
  if (!typeAhead.keep({ awaited: awaitedAll, carryOut })) carryOut()
}

/** Handles a click that adds or removes a ticket. If an Enter is still queued, the click applies to the next customer. */
export function behindKeys(carryOut: () => void): void {
  if (!typeAhead.keep({ awaited: awaitedBefore, carryOut })) carryOut()
}

/** Passes all the page's key presses through the type-ahead queue until the returned function is called. */
export function keepKeysInTurn(): () => void {
  const stopHearing = hearKeys('type-ahead', event => {
    if (isModifier(event)) return false
    // Never queue auto-repeats. A held key counts as one press, meant for the screen as it was when the key went down.
    if (event.repeat) return typeAhead.isKeeping()
    if (isAnswerAgain(event)) return true
    carriesOut(event)
    const isKept = typeAhead.keep({
      awaited: () => awaitedBy(event),
      carryOut() {
        carriesOut(event)
        pressAgain(event, 'type-ahead')
      },
    })
    // This Enter returns to the reservation's page, so the keys queued after it are for that page.
    const isReserved = () => useExchange.getState().exchange?.isReserved === true
    if (isKept && event.key === 'Enter' && isReserved() && focusPlace(document.activeElement) === 'page')
      keysWaitFor(until(() => !isReserved(), useExchange).then(() => true))
    return isKept
  })
  const onPointerDown = ({ target }: PointerEvent) => {
    clicksBetween()
    // Drop the queued keys when the user clicks in a text field, because they were meant for another field.
    if (focusPlace(target instanceof Element ? target : null) === 'text') typeAhead.forget()
  }
  window.addEventListener('pointerdown', onPointerDown, { capture: true })
  const stopReading = followUnread()
  return () => {
    stopHearing()
    stopReading()
    window.removeEventListener('pointerdown', onPointerDown, { capture: true })
    typeAhead.forget()
  }
}

/** Commands that do not wait for pending holds, so that rapid key presses are batched and digits appear immediately. */
const needNoBasket = new Set<KeyCommandName>([
  ...(['price', 'takeAway', 'type', 'erase', 'best'] as const),
  ...(['search', 'move', 'offer', 'zoom', 'printAgain', 'document', 'receipt'] as const),
])

const adding = new Set<KeyCommandName>(['price', 'morePrices', 'best', 'accessible'])

/** The seat map's listbox, which is navigated seat by seat with the keyboard. */
const walked = '[role="listbox"][aria-multiselectable]'

function awaitedBy(event: KeyboardEvent): Promise<boolean> | undefined {
  const focused = document.activeElement
  const place = focusPlace(focused)
  const command = commandOf(event, place)
  // During a search, a key that adds tickets is meant for the event that is found, and never for the one on the screen.
  const search = command && adding.has(command.does) ? searchInProgress() : ''
  // A number at the end could be a date or the quantity, so the key is dropped.
  if (/\d$/.test(search)) return Promise.resolve(false)
  if (search) awaitChoice()
  // Keys pressed after Enter are no longer meant for the search field or the form, even if it still has the focus.
  const isInForm = focused !== null && isInPart(focused)
  const answer = awaitedChoice() ?? awaitedForm() ?? (isInForm ? awaitedSale(useTill) : undefined)
  if (answer && place !== 'apart') return answer
  // Enter has to wait because it submits a form. Other keys that have no command just type text or move through a list.
  const isOwn = !command && (event.key !== 'Enter' || focused?.matches(walked))
  if (place === 'apart' || isOwn || (command && rowOf(command.does).group === 'everywhere')) return undefined
  return command && needNoBasket.has(command.does) ? awaitedBefore() : awaitedAll()
}

/** Waits until the previous customer is finished and a newly chosen event has loaded. */
const awaitedBefore = () =>
  awaitedForm() ??
  lettingGo() ??
  awaitedSale(useTill) ??
  exchanging.goingBack() ??
  awaitedExchange() ??
  awaitedInventory()

const awaitedAll = () => awaitedBefore() ?? awaitedBasket()

/** Waits for an exchange's outcome, but not for its card payment. */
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

/** Waits for the holds that earlier key presses requested, so that the next command includes those tickets. */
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
