import { Bell } from 'lucide-react'
import { useState } from 'react'
import { Button } from '../../../ui/button'
import { healthText as text } from '../../../ui/text/later'

/** Asks the browser for permission to notify while its window is hidden. The desktop application always has it. */
export function NotifyMe() {
  const [permission, setPermission] = useState(() =>
    'Notification' in window ? Notification.permission : undefined,
  )
  if (permission !== 'default') return
  return (
    <footer className="border-line border-t p-2">
      <Button kind="quiet" onClick={async () => setPermission(await Notification.requestPermission())}>
        <Bell size={14} aria-hidden /> {text.events.notifyMe}
      </Button>
    </footer>
  )
}
