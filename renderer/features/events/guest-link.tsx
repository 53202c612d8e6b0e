import { terminal } from '../../transport'
import { CopyButton } from '../../ui/copy-button'
import { eventsText } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'

const text = eventsText.sale.link

/** The link to the event's kiosk page, for a poster or a newsletter. */
export function GuestLink({ eventId }: { eventId: string }) {
  const { answer } = useRead(() => terminal.venueServer.eventLink({ eventId }), eventId)
  if (!answer) return null
  const { link } = answer
  return (
    <div className="grid grid-cols-[1fr_auto] items-center gap-x-2 border-line border-t pt-3">
      <p className="text-ink-soft">{text.title}</p>
      {link && <CopyButton text={link} label={text.copy} done={text.copied} />}
      <p className="col-span-2 text-ink-faint text-meta">
        {link ? <code className="select-all break-all text-ink">{link}</code> : text.none}
      </p>
    </div>
  )
}
