import { Inbox } from 'lucide-react'
import { useDrawers } from '../../../stores/drawers'
import { useIsLocked } from '../../../stores/missing'
import { usePaper } from '../../../stores/paper'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { timeOfDay } from '../../../ui/dates'
import { drawerText, missingText } from '../../../ui/text/later'
import { sellingShift } from '../../drawers/rules/trays'
import { useStart } from '../../drawers/started'
import { drawerName } from '../../drawers/words'
import { carryOut } from '../keys/commands'
import { inTurn } from '../keys/in-turn'
import { keyOf } from '../keys/keys'
import { shiftToResume } from './acts'

const text = drawerText.line

/** Shows which drawer is in this till. Highlighted only when a drawer is missing or fails to open. */
export function DrawerLine() {
  const venue = useDrawers()
  const shutAt = usePaper(paper => (paper.known ? paper.drawerShutAt : undefined))
  const timeZone = useTimeZone()
  const start = useStart(now => now.start)
  const isLocked = useIsLocked('drawer', venue?.here)
  if (!venue) return null
  const shift = sellingShift(venue)
  const isSpent = !shift && venue.here !== undefined
  const isOut = !shift && shiftToResume() !== undefined
  const isLeft = !shift && start?.is === 'left'
  const lacksOne = isSpent || isOut || isLeft || (!shift && venue.rules.isRequired)
  return (
    <section
      aria-label={text.label}
      className={classes(
        'flex min-h-9 flex-wrap items-center gap-x-2 pr-1.5 pl-3 text-meta',
        lacksOne || shutAt || isLocked ? 'bg-warn-soft text-warn' : 'text-ink-soft',
      )}
    >
      {shutAt && (
        <p role="alert" className="w-full pt-2">
          {text.shut(timeOfDay(shutAt, timeZone))}
        </p>
      )}
      {isLocked && (
        <p role="alert" className="w-full pt-2">
          {missingText.shiftLocked}
        </p>
      )}
      {isLeft && (
        <p role="alert" className="w-full pt-2 font-semibold">
          {drawerText.opening.left}
        </p>
      )}
      {start?.is === 'started' && (
        <p role="status" className="w-full pt-2 font-semibold text-ok">
          {start.says}
        </p>
      )}
      <Inbox size={16} aria-hidden className="narrow:hidden shrink-0" />
      <p aria-live="polite" className="min-w-min flex-1 py-1 leading-3.5">
        {shift ? drawerName(shift.drawer) : isSpent ? text.needsNew : text.none}
      </p>
      <Button
        kind="quiet"
        size="tight"
        keys={keyOf('tray')}
        keyTip={lacksOne ? undefined : 'left'}
        onClick={() => inTurn(() => carryOut({ does: 'tray', key: '', at: 0 }))}
      >
        {drawerText.acts[shift ? 'takeOut' : isOut ? 'putIn' : 'open']}
      </Button>
    </section>
  )
}
