import { useEffect } from 'react'
import type { SecondCashierState } from '#shared/demo/contract'
import { useInventory } from '../../stores/inventory'
import { followSecondCashier, turnSecondCashier, useSecondCashier } from '../../stores/second-cashier'
import { timeZoneNow } from '../../stores/terminal'
import { classes } from '../../ui/classes'
import { performanceName } from '../../ui/dates'
import { failureSentence } from '../../ui/text/failures'
import { demoText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

/** Toggles the second cashier and shows their current activity. */
export function SecondCashierSwitch() {
  const cashier = useSecondCashier()
  const eventInView = useInventory(inventory => (inventory.status === 'none' ? undefined : inventory.eventId))
  const { state, run } = useAction(turnSecondCashier)
  useEffect(() => followSecondCashier(eventInView), [eventInView])
  if (!cashier) return null
  const { isOn } = cashier
  const isFailed = state.status === 'failed'
  const says = isFailed ? failureSentence(state.failure).what : sentenceOf(cashier)
  return (
    <>
      <p
        role={isFailed ? 'alert' : undefined}
        title={says}
        className={classes('truncate', isFailed ? 'text-danger' : 'text-ink-soft')}
      >
        {says}
      </p>
      <button
        type="button"
        role="switch"
        aria-checked={isOn}
        onClick={() => void run(!isOn)}
        className="flex h-6 shrink-0 items-center gap-2 rounded-control font-[550] outline-offset-0"
      >
        {text.secondCashier}
        <span
          className={classes(
            'w-7 rounded-full p-0.5 transition-colors',
            isOn ? 'bg-accent-fill' : 'bg-line-control',
          )}
        >
          <span
            className={classes(
              'block size-3 rounded-full bg-on-accent transition-transform',
              isOn && 'translate-x-3',
            )}
          />
        </span>
      </button>
    </>
  )
}

function sentenceOf({ isOn, name, last, tickets, stopped }: SecondCashierState): string {
  if (stopped) return text.stopped[stopped](name)
  if (!isOn) return tickets > 0 ? text.soldInAll(name, tickets) : ''
  return last
    ? text.sold(name, last.terminalId, last.tickets, performanceName(last, timeZoneNow()))
    : text.begins(name)
}
