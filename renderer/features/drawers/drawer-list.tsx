import type { ReactNode } from 'react'
import { Link, useLocation } from 'wouter'
import type { DrawersState } from '#shared/drawers/contract'
import { type Closing, differenceMinor } from '#shared/drawers/report'
import { safe } from '#shared/drawers/shift'
import { mayCall } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import { terminal } from '../../transport'
import { Tag } from '../../ui/chip'
import { classes } from '../../ui/classes'
import { closedShiftPath, drawerPath } from '../../ui/paths'
import { drawerText as text } from '../../ui/text/later'
import { useOwnKeys } from '../../ui/use-own-keys'
import { differenceText } from './cash-verdict'
import { DrawerStatusTag } from './drawer-status-tag'
import { drawerAt, newNumber } from './rules/trays'
import { useAnswer } from './use-answer'
import { dayInWords, drawerName, personName } from './words'

const weekMs = 7 * 86_400_000

/** Lists the trays, an entry for a new tray, and the safe. The arrow keys move between them. */
export function DrawerList(props: { venue: DrawersState; user: SessionUser; approvals: number }) {
  const { venue, user, approvals } = props
  const [path, navigate] = useLocation()
  const fresh = newNumber(venue)
  const numbers = [
    ...venue.drawers.map(({ number }) => number).filter(drawer => drawer !== safe),
    fresh,
    safe,
  ]
  const at = numbers.findIndex(number => drawerPath(number) === path)
  const step = (by: number) =>
    navigate(drawerPath(numbers[at + by] ?? numbers[at] ?? fresh), { replace: true })
  const root = useOwnKeys(at < 0 ? {} : { ArrowDown: () => step(1), ArrowUp: () => step(-1) })
  return (
    <nav
      ref={root}
      aria-label={text.drawers}
      className="overflow-y-auto border-line border-r bg-surface p-2 print:hidden"
    >
      {numbers.map(number => {
        const drawer = drawerAt(venue, number)
        return (
          <Entry
            key={number}
            path={drawerPath(number)}
            name={number === fresh ? text.newDrawer : drawerName(number)}
            more={number === safe ? undefined : drawer.shift && personName(venue, drawer.shift.cashier)}
          >
            {number !== fresh && number !== safe && <DrawerStatusTag drawer={drawer} venue={venue} />}
          </Entry>
        )
      })}
      {mayCall('manager', user.role) && <ClosedShifts venue={venue} version={`${path} ${approvals}`} />}
    </nav>
  )
}

/** The past week's Z reports, whatever their shifts' days, newest first. They are read again when `version` changes. */
function ClosedShifts({ venue, version }: { venue: DrawersState; version: string }) {
  const { today: until, drawers } = venue
  const from = new Date(Date.parse(until) - weekMs).toISOString().slice(0, 10)
  const about = [until, version, ...drawers.map(({ shift }) => shift?.number)].join()
  const { answer } = useAnswer(() => terminal.drawers.days({ from, until, withAlsoClosed: true }), about)
  const closings = [...(answer?.closings ?? []), ...(answer?.alsoClosed ?? [])]
  if (closings.length === 0) return null
  return (
    <>
      <h2 className="mt-3 px-2 py-1 text-ink-faint text-meta">{text.closedShifts}</h2>
      {closings
        .toSorted((one, other) => other.z - one.z)
        .map(({ z, shift, report, approved }) => (
          <Entry
            key={z}
            path={closedShiftPath(shift)}
            name={drawerName(shift.drawer)}
            more={`${dayInWords(shift.day)} · ${personName(venue, shift.cashier)}`}
            warning={approved ? undefined : [text.toApprove, ...differencesOf(shift, report)].join(' · ')}
          >
            <Tag>{text.z(z)}</Tag>
          </Entry>
        ))}
    </>
  )
}

const differencesOf = (shift: Closing['shift'], { sections }: Closing['report']) =>
  sections.flatMap(section => {
    const minor = differenceMinor(shift, section)
    return minor === 0 ? [] : differenceText(minor, section.currency)
  })

function Entry(props: {
  path: string
  name: string
  more: string | undefined
  warning?: string | undefined
  children: ReactNode
}) {
  const { path, name, more, warning, children } = props
  const isHere = useLocation()[0] === path
  return (
    <Link
      href={path}
      aria-current={isHere ? 'page' : undefined}
      className={classes(
        'grid min-h-11 content-center rounded-control px-2 py-1 transition-colors',
        isHere ? 'bg-accent-soft' : 'hover:bg-hover',
      )}
    >
      <span className="flex flex-wrap items-center justify-between gap-x-2 text-label">
        {name}
        {children}
      </span>
      {more && <span className="truncate text-ink-soft text-meta">{more}</span>}
      {warning && <span className="text-meta text-warn">{warning}</span>}
    </Link>
  )
}
