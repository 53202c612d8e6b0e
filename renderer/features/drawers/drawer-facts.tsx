import type { DrawersState } from '#shared/drawers/contract'
import { type CashTotals, type Drawer, safe, tillOf } from '#shared/drawers/shift'
import { useTimeZone } from '../../stores/terminal'
import { Callout } from '../../ui/banner'
import { Card } from '../../ui/card'
import { dayAndTime } from '../../ui/dates'
import { formatMoney, listOf } from '../../ui/text'
import { drawerText, drawerPaperText as words } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'
import { ProvisionalNote } from './count/provisional-note'
import { daysUnclosed } from './rules/trays'
import { dayInWords, personName } from './words'

const text = drawerText.facts

/** Shows a drawer's details and anything overdue, without revealing how much cash it holds. */
export function DrawerFacts({ venue, drawer }: { venue: DrawersState; drawer: Drawer }) {
  const { number, shift, rest } = drawer
  const timeZone = useTimeZone()
  const now = useNow(60_000)
  const inWords = (sums: CashTotals) =>
    listOf(Object.entries({ [venue.currency]: 0, ...sums }).map(([code, minor]) => formatMoney(minor, code)))
  const till = tillOf(shift)
  const facts = shift
    ? [
        [words.shift, String(shift.number)],
        [words.day, dayInWords(shift.day)],
        ...(number === safe ? [] : [[words.cashier, personName(venue, shift.cashier)]]),
        [words.opened, dayAndTime(shift.openedAt, now, timeZone)],
        // Hide the safe's float, because only managers handle the safe but all users can see this page.
        ...(number === safe ? [] : [[words.float, inWords(shift.float)]]),
        ...(till ? [[words.till, till]] : []),
      ]
    : number === safe
      ? []
      : [[text.rest, inWords(rest)]]
  const provisional = venue.provisional.find(count => count.shift.number === shift?.number)
  const days = shift && number !== safe ? daysUnclosed(shift, venue) : 0
  return (
    <>
      {number === safe && <p className="text-ink-soft">{text.safe}</p>}
      {facts.length > 0 && (
        <Card>
          <dl className="flex flex-wrap gap-x-8 gap-y-2 p-4">
            {facts.map(([name, value]) => (
              <div key={name} className="min-w-0">
                <dt className="text-ink-soft text-meta">{name}</dt>
                <dd className="truncate text-panel">{value}</dd>
              </div>
            ))}
          </dl>
        </Card>
      )}
      {provisional ? (
        <ProvisionalNote count={provisional} />
      ) : (
        days !== 0 && (
          <Callout tone="warn" title={days > 0 ? text.unclosed(days) : text.datedAhead(-days)}>
            {text.unclosedNext}
          </Callout>
        )
      )}
    </>
  )
}
