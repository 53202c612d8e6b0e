import { Bell, X } from 'lucide-react'
import { type MouseEvent, useEffect } from 'react'
import { followInbox, markRead, useInbox } from '../../stores/notifications'
import { classes } from '../../ui/classes'
import { toggleOverlay } from '../../ui/overlay'
import { appText } from '../../ui/text'
import { language } from '../../ui/text/language'
import { useNow } from '../../ui/use-now'

const hourMs = 3_600_000
/** Notifications from before the user's working day appear only in the list. */
const shownForMs = 12 * hourMs

/** Not focusable by Tab or click, so that the next key press still goes to the sale. */
const unfocused = {
  type: 'button',
  tabIndex: -1,
  onMouseDown: (event: MouseEvent) => event.preventDefault(),
} as const

/**
 * Shows the newest unread notification as one line over the venue's name, or along the top edge in a narrow window. It
 * causes no layout shift and does not cover the sale.
 */
export function NotificationLine() {
  useEffect(() => followInbox(language), [])
  const now = useNow(hourMs)
  const unread = useInbox(state => state.notifications).filter(
    ({ isRead, at }) => !isRead && now - Date.parse(at) < shownForMs,
  )
  const [newest] = unread
  return (
    <div aria-live="polite" className="absolute top-2 narrow:top-0 left-2 narrow:left-12 z-10 print:hidden">
      {newest && (
        <div
          className={classes(
            'flex h-8 w-[calc(var(--list-width)_-_--spacing(4))] rounded-control border border-warn-line bg-warn-soft text-meta text-warn',
            'narrow:h-4 narrow:w-auto narrow:rounded-t-none narrow:border-t-0 narrow:leading-none',
          )}
        >
          <button
            {...unfocused}
            title={newest.text}
            onClick={() => toggleOverlay('notifications')}
            className="flex min-w-0 grow items-center gap-1.5 pl-2 font-[550]"
          >
            <Bell size={13} aria-hidden className="shrink-0" />
            <span className="truncate">{newest.title}</span>
            {unread.length > 1 && <span className="figures ml-auto">+{unread.length - 1}</span>}
          </button>
          <button
            {...unfocused}
            aria-label={appText.notifications.markRead}
            onClick={() => void markRead([newest])}
            className="grid w-7 shrink-0 place-items-center"
          >
            <X size={13} aria-hidden />
          </button>
        </div>
      )}
    </div>
  )
}
