import type { WaitingListRow } from '#shared/waiting/contract'
import { foyerMinutes } from '#shared/waiting/times'
import { useTimeZone } from '../../stores/terminal'
import { Callout } from '../../ui/banner'
import { dayAndTime } from '../../ui/dates'
import { laterText } from '../../ui/text/later'

const text = laterText.waitingText.late
const nearMs = foyerMinutes * 60_000

/** Lists the customers who confirmed that they are coming, but whose seats have just been released or soon will be. */
export function LateGuests({ entries, now }: { entries: readonly WaitingListRow[]; now: number }) {
  const timeZone = useTimeZone()
  const said = entries.flatMap(({ name, standing: status, offer, lapse, isHere }) => {
    if (lapse?.why === 'coming' && now - Date.parse(lapse.at) < nearMs)
      return text.hasLost(name, dayAndTime(lapse.at, now, timeZone))
    const until = status === 'coming' && !isHere && offer?.until
    if (!until || Date.parse(until) - now >= nearMs) return []
    return (Date.parse(until) > now ? text.mayLose : text.isLate)(name, dayAndTime(until, now, timeZone))
  })
  return said.length > 0 && <Callout tone="warn" title={said.join(' ')} />
}
