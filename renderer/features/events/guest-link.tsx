import { type Event, salesEndMs } from '#shared/events/event'
import { asSoldOnline } from '#shared/shop/offer'
import { shopPaths } from '#shared/shop/paths'
import { useOnlineShop } from '../../stores/shown-states'
import { terminal } from '../../transport'
import { CopyButton } from '../../ui/copy-button'
import { eventsText } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'

const text = eventsText.sale.link

/** Where customers book this event, for a website or a newsletter: in the online shop if it is on, or else at the kiosk. */
export function GuestLink({ event, nowMs }: { event: Event; nowMs: number }) {
  const { eventId } = event
  const { answer } = useRead(() => terminal.venueServer.eventLink({ eventId }), eventId)
  const shop = useOnlineShop()
  if (!answer || !shop) return null
  const { settings } = shop
  const address = settings.terminalId && settings.address
  const link = address ? address + shopPaths.performance(eventId) : answer.link
  const online = asSoldOnline(event, { settings, code: undefined, freeToAll: [] })
  const isClosed = event.status === 'closed' || settings.isPaused || salesEndMs(online) <= nowMs
  const state = isClosed ? 'closed' : Date.parse(online.salesFrom ?? '') > nowMs ? 'notYet' : 'open'
  return (
    <div className="grid grid-cols-[1fr_auto] items-center gap-x-2 border-line border-t pt-3">
      {settings.terminalId && <p className="col-span-2 pb-2 font-medium">{text.online[state]}</p>}
      <p className="text-ink-soft">{text.title}</p>
      {link && <CopyButton text={link} label={text.copy} done={text.copied} />}
      <p className="col-span-2 text-ink-faint text-meta">
        {link ? <code className="select-all break-all text-ink">{link}</code> : text.none}
      </p>
    </div>
  )
}
