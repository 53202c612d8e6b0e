import { markOf, type Shift } from '#shared/drawers/shift'
import { askApproval, currentBill, notify } from '../../../sale/page-till'
import { noticeOf } from '../../../sale/rules/notices'
import { askAtCounter, type DrawerQuestion, useDrawerQuestion, useDrawers } from '../../../stores/drawers'
import { useSession } from '../../../stores/session'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { isCallFailure } from '../../../transport/failures'
import { counterText } from '../../../ui/text'
import { keysWaitForForm } from '../../../ui/use-form-action'
import { pausedShifts, sellingShift } from '../../drawers/rules/trays'
import { closeTool } from '../basket/basket-tool'
import { showPanel } from '../tender/tender-store'

const tries = createTryIds()
/** The shift whose tray was removed in this window, and the user who removed it. A shared shift may belong to a colleague. */
let takenOut: { number: number; by: string } | undefined

function username(): string {
  const session = useSession.getState()
  return session.status === 'signed-in' ? session.user.username : ''
}

/** The paused shift to resume: the shift whose tray the user removed or, failing that, the user's own shift. */
export function shiftToResume(): Shift | undefined {
  const venue = useDrawers.getState()
  const paused = venue ? pausedShifts(venue) : []
  return (
    paused.find(({ number }) => number === takenOut?.number && takenOut.by === username()) ??
    paused.find(({ cashier }) => cashier === username())
  )
}

/** Toggles a cash drawer form, which replaces the payment methods. */
export function toggleQuestion(is: DrawerQuestion['is']): void {
  closeTool()
  showPanel('notes')
  askApproval(undefined)
  askAtCounter(useDrawerQuestion.getState().question?.is === is ? undefined : { is })
}

/**
 * Removes this till's tray, or inserts the user's paused tray. If there is neither, asks which tray to insert. The tray
 * cannot be removed during a sale.
 */
export function trayInOrOut(): void {
  const venue = useDrawers.getState()
  const selling = venue && sellingShift(venue)
  const paused = shiftToResume()
  if (selling && currentBill().itemCount > 0) notify({ tone: 'warn', ...counterText.trayStays })
  else if (selling) {
    takenOut = { number: selling.number, by: username() }
    move(() => tries.send(terminal.drawers.takeOut, { shift: markOf(selling), to: 'paused' as const }))
  } else if (paused) move(() => tries.send(terminal.drawers.putIn, { shift: markOf(paused) }))
  else toggleQuestion('shift')
}

function move(send: () => Promise<unknown>) {
  askAtCounter(undefined)
  const tell = (failure: unknown) => {
    if (!isCallFailure(failure)) reportError(failure)
    notify(noticeOf({ failure, lines: [] }))
    return false
  }
  void keysWaitForForm(send().then(() => true, tell))
}
