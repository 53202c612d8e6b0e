import { app, type Session, type WebContents } from 'electron'
import type { Log } from '../../platform/logging/log'
import { platform } from '../../platform/os'
import { tell } from './dialogs'
import { desktopText } from './users-choice'

/**
 * Pages are allowed to copy text that the user chose, notify an admin about the cluster while the window is hidden, and
 * keep the kiosk's screen on. Every other permission is denied.
 */
const GRANTED = new Set(['clipboard-sanitized-write', 'notifications', 'screen-wake-lock'])

/** The only address that is handed to the system's browser: a payment page of the Stripe simulation on this computer. */
const simulatedPaymentPage = /^http:\/\/127\.0\.0\.1:\d+\/pay\/plink_\w+$/

/**
 * Restricts every page: no navigation to other URLs, no opening windows, no embedded pages, and no permissions beyond
 * `GRANTED`.
 *
 * @param isAllowed whether a page is allowed to load this URL
 * @param openLink opens one of our own links in a new window, for example on a middle click
 */
export function guardPages(
  session: Session,
  isAllowed: (url: string) => boolean,
  openLink: (url: string) => unknown,
  log: Log,
): void {
  session.setPermissionRequestHandler((contents, permission, grant) => {
    grant(GRANTED.has(permission) && isAllowed(contents.getURL()))
  })
  session.setPermissionCheckHandler((_contents, permission, origin) => {
    return GRANTED.has(permission) && isAllowed(`${origin.replace(/\/$/, '')}/`)
  })
  session.setDevicePermissionHandler(() => false)
  app.on('web-contents-created', (_event, contents) => guardPage(contents, isAllowed, openLink, log))
}

function guardPage(
  contents: WebContents,
  isAllowed: (url: string) => boolean,
  openLink: (url: string) => unknown,
  log: Log,
): void {
  const denied = (what: string, url: string) => {
    log.warn(
      { 'event.action': 'page-denied', 'event.reason': what, 'url.full': url },
      'blocked something that a page tried to open',
    )
    const message = desktopText().noOtherAddresses
    void tell(contents, { message, detail: url.slice(0, 300) })
  }
  const stay = (details: { url: string; preventDefault(): void }) => {
    if (isAllowed(details.url)) return
    details.preventDefault()
    denied('navigation', details.url)
  }
  contents.on('will-redirect', stay)
  contents.on('will-frame-navigate', stay)
  contents.on('will-attach-webview', event => {
    event.preventDefault()
    denied('webview', contents.getURL())
  })
  contents.setWindowOpenHandler(({ url }) => {
    if (isAllowed(url)) openLink(url)
    else if (simulatedPaymentPage.test(url))
      void platform.session.open(url).then(isOpen => isOpen || denied('window', url))
    // A page that cannot open a tab for a document falls back to downloading it.
    else if (!url.startsWith('blob:')) denied('window', url)
    return { action: 'deny' }
  })
}
