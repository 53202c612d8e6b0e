import type { DrawersState } from '#shared/drawers/contract'
import { type Drawer, tillOf } from '#shared/drawers/shift'
import { Tag, type Tone } from '../../ui/chip'
import { drawerText as text } from '../../ui/text/later'
import { type Standing, standingOf } from './rules/trays'

const tones: Record<Standing, Tone> = {
  open: 'ok',
  paused: 'accent',
  counting: 'warn',
  over: 'danger',
  provisional: 'warn',
  closed: 'neutral',
}

/** A drawer's state, or the till that it sells in. */
export function StandingTag({ drawer, venue }: { drawer: Drawer; venue: DrawersState }) {
  const standing = standingOf(drawer, venue)
  const till = standing === 'open' ? tillOf(drawer.shift) : undefined
  if (till && venue.offTills?.includes(till)) return <Tag tone="warn">{text.inOffTill(till)}</Tag>
  const place = till && (venue.here === drawer.number ? text.inThisTill : text.inTill(till))
  return <Tag tone={tones[standing]}>{place ?? text.standings[standing]}</Tag>
}
