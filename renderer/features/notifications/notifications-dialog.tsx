import { Dialog } from '@base-ui/react/dialog'
import { useRef } from 'react'
import { mayCall } from '#shared/users/roles'
import { markRead, useInbox } from '../../stores/notifications'
import { useUser } from '../../stores/session'
import { useTimeZone } from '../../stores/terminal'
import { Button } from '../../ui/button'
import { Tag } from '../../ui/chip'
import { dayAndTime, venueNow } from '../../ui/dates'
import { floatingLook } from '../../ui/floating-look'
import { giveFocusBack } from '../../ui/focus-back'
import { closeOverlay } from '../../ui/overlay'
import { appText, commonText } from '../../ui/text'
import { notificationsText as text } from '../../ui/text/later'
import { AddressForm } from './address-form'

/** Lists the user's notifications beside the basket. Closing the dialog marks them as read. */
export function NotificationsDialog() {
  const notifications = useInbox(state => state.notifications)
  const timeZone = useTimeZone()
  const getsMail = mayCall('manager', useUser()?.role)
  const closeRef = useRef<HTMLButtonElement>(null)
  const close = () => {
    void markRead(notifications)
    closeOverlay()
  }
  return (
    <Dialog.Root open onOpenChange={open => open || close()}>
      <Dialog.Portal>
        <Dialog.Popup
          data-own-keys
          initialFocus={closeRef}
          finalFocus={giveFocusBack}
          className={`${floatingLook} fixed top-14 left-2 z-30 flex max-h-[calc(100%_-_--spacing(18))] w-128 flex-col`}
        >
          <header className="flex h-11 shrink-0 items-center justify-between border-line border-b pr-2 pl-4">
            <Dialog.Title className="text-panel">{appText.notifications.title}</Dialog.Title>
            <Button ref={closeRef} kind="quiet" size="small" keys="Esc" onClick={close}>
              {commonText.close}
            </Button>
          </header>
          {notifications.length === 0 ? (
            <p className="p-4 text-ink-soft">{text.none}</p>
          ) : (
            <ul
              // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls where it is too long, also by keys.
              tabIndex={0}
              aria-label={appText.notifications.title}
              className="min-h-0 divide-y divide-line overflow-y-auto -outline-offset-2"
            >
              {notifications.map(({ notificationId, at, text: says, isRead }) => (
                <li key={notificationId} className="flex items-start justify-between gap-3 px-4 py-2">
                  <div className="grid min-w-0">
                    <p className="wrap-anywhere">{says}</p>
                    <time dateTime={at} className="text-ink-faint text-meta">
                      {dayAndTime(at, venueNow(), timeZone)}
                    </time>
                  </div>
                  {!isRead && <Tag tone="warn">{text.unread}</Tag>}
                </li>
              ))}
            </ul>
          )}
          {getsMail && <AddressForm />}
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
