import { Check, CircleAlert } from 'lucide-react'
import { Link } from 'wouter'
import type { CutShort } from '#shared/selling/contract'
import { useBaskets } from '../../../../stores/baskets'
import { useTimeZone } from '../../../../stores/terminal'
import { terminal } from '../../../../transport'
import { Button } from '../../../../ui/button'
import { classes } from '../../../../ui/classes'
import { timeOfDay } from '../../../../ui/dates'
import { orderPath } from '../../../../ui/paths'
import { cutShortText as text } from '../../../../ui/text'
import { tellingOf } from './telling'

/**
 * Shows the sales and steps that were interrupted when this till stopped. They stay on screen until a cashier at any
 * window dismisses them or serves the next customer.
 * @param isBrief whether the space is needed for the next customer's tickets
 */
export function CutShortStrips({ isBrief }: { isBrief: boolean }) {
  const cutShort = useBaskets(state => state.cutShort)
  if (cutShort.length === 0) return null
  return (
    // Limit the height, so that there is still room to sell no matter how many strips there are.
    <div className={classes('shrink-0 overflow-y-auto', isBrief ? 'max-h-36' : 'max-h-2/5')}>
      {cutShort.map(one => (
        <Strip key={one.id} cutShort={one} isBrief={isBrief} />
      ))}
    </div>
  )
}

function Strip({ cutShort, isBrief }: { cutShort: CutShort; isBrief: boolean }) {
  const timeZone = useTimeZone()
  const { id, orderId, at, isDone, deal: saleSummary } = cutShort
  const { about, giveBack, notes } = tellingOf(cutShort, timeZone)
  const title = text.title(saleSummary?.action ?? 'sale', isDone)
  const details = [timeOfDay(at, timeZone), ...about].join(' · ')
  const look = isDone ? 'border-warn-line bg-warn-soft' : 'border-danger-line bg-danger-soft'
  const Icon = isDone ? Check : CircleAlert
  // If the call fails, the strip stays and the cashier can press again.
  const read = () => void terminal.selling.told({ ids: [id] }).catch(() => {})
  return (
    <section
      role="alert"
      aria-label={title}
      className={classes('flex items-center gap-3 border-b py-2 pr-2 pl-4', look)}
    >
      <div className="min-w-0 grow">
        <h2 className={classes('flex items-center gap-1.5 text-label', isDone ? 'text-warn' : 'text-danger')}>
          <Icon size={16} aria-hidden className="shrink-0" />
          {title}
        </h2>
        {saleSummary?.number ? (
          <Link
            href={orderPath(orderId)}
            className="block truncate text-ink-soft text-meta underline underline-offset-2 hover:text-ink"
          >
            {details}
          </Link>
        ) : (
          !isBrief && <p className="truncate text-ink-soft text-meta">{details}</p>
        )}
        {giveBack.map(sum => (
          <p key={sum} className="text-title">
            {sum}
          </p>
        ))}
        {notes.map(note => (
          <p key={note}>{note}</p>
        ))}
      </div>
      <Button size="touch" onClick={read}>
        {giveBack.length > 0 ? text.given : text.read}
      </Button>
    </section>
  )
}
