import type { DrawersState } from '#shared/drawers/contract'
import { type Drawer, tillOf } from '#shared/drawers/shift'
import { Tag, type Tone } from '../../ui/chip'
import { drawerText as text } from '../../ui/text/later'
import { type DrawerStatus, statusOf } from './rules/trays'

const tones: Record<DrawerStatus, Tone> = {
  open: 'ok',
  paused: 'accent',
  counting: 'warn',
  over: 'danger',
  provisional: 'warn',
  closed: 'neutral',
}

/** Shows a drawer's status, or the till that is using it. */
export function DrawerStatusTag({ drawer, venue }: { drawer: Drawer; venue: DrawersState }) {
  const status = statusOf(drawer, venue)
  const till = status === 'open' ? tillOf(drawer.shift) : undefined
  if (till && venue.offTills?.includes(till)) return <Tag tone="warn">{text.inOffTill(till)}</Tag>
  const place = till && (venue.here === drawer.number ? text.inThisTill : text.inTill(till))
  return <Tag tone={tones[status]}>{place ?? text.standings[status]}</Tag>
}
