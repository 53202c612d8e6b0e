import { X } from 'lucide-react'
import { useCallback, useEffect, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { stoppedPhases } from '#shared/base/stopped-phases'
import { useComputers } from '../../../stores/computers'
import { useTerminal } from '../../../stores/terminal'
import { IconButton } from '../../../ui/button'
import { Dot } from '../../../ui/chip'
import { classes } from '../../../ui/classes'
import { floatingLook } from '../../../ui/floating-look'
import { appText } from '../../../ui/text'
import { type Alert, happened, happenedToComputers } from './happened'

const shownForMs = 12_000
const shownAtOnce = 4
const healthPath = '/cluster/health'
/** These pages already show everything that an alert would say. */
const pagesThatTell = [healthPath, '/cluster/maintenance']

/**
 * Shows cluster alerts on every screen, and as system notifications while the window is hidden. They appear at the lower
 * left, away from the cashier's buttons, and disappear automatically.
 */
export function Alerts() {
  const [shown, setShown] = useState<readonly Alert[]>([])
  const [location] = useLocation()
  const end = useCallback((gone: Alert) => setShown(alerts => alerts.filter(one => one !== gone)), [])
  useEffect(() => {
    const show = (alerts: Alert[]) => {
      if (alerts.length === 0) return
      alerts.forEach(tellOutside)
      const isNew = new Set(alerts.map(({ about }) => about))
      const { status } = useTerminal.getState()
      // While selling is stopped, a banner explains why.
      const isStopped =
        useComputers.getState().topology?.stop?.is === 'switch-on' ||
        (status && stoppedPhases.includes(status.phase))
      setShown(old =>
        isStopped ? [] : [...old.filter(({ about }) => !isNew.has(about)), ...alerts].slice(-shownAtOnce),
      )
    }
    const stops = [
      useTerminal.subscribe(({ status }, before) =>
        show(happened(before.status, status, useComputers.getState().topology?.isShared)),
      ),
      useComputers.subscribe(({ topology }, before) => show(happenedToComputers(before.topology, topology))),
    ]
    return () => {
      for (const stop of stops) stop()
    }
  }, [])
  return (
    <div
      role="status"
      className="pointer-events-none fixed bottom-3 left-3 z-20 w-[calc(var(--list-width)_-_--spacing(6))] print:hidden"
    >
      <ul hidden={pagesThatTell.includes(location)} className="grid gap-2">
        {shown.map(alert => (
          <Shown key={alert.about + alert.says} alert={alert} onEnd={end} />
        ))}
      </ul>
    </div>
  )
}

function Shown({ alert, onEnd }: { alert: Alert; onEnd(alert: Alert): void }) {
  const { tone, says } = alert
  useEffect(() => {
    const timer = setTimeout(() => onEnd(alert), shownForMs)
    return () => clearTimeout(timer)
  }, [alert, onEnd])
  return (
    <li className={classes(floatingLook, 'pointer-events-auto flex items-center gap-2.5 py-1.5 pr-1.5 pl-3')}>
      <Dot tone={tone} />
      <Link href={healthPath} className="min-w-0 grow">
        {says}
      </Link>
      <IconButton label={appText.alerts.dismiss} size="small" onClick={() => onEnd(alert)}>
        <X size={15} aria-hidden />
      </IconButton>
    </li>
  )
}

/** Shows a system notification, if the user or the desktop application has permitted it. */
function tellOutside({ says }: Alert): void {
  if (document.hidden && 'Notification' in window && Notification.permission === 'granted')
    new Notification(appText.alerts.title, { body: says })
}
