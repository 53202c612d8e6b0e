import { BrowserWindow, dialog, type WebContents } from 'electron'
import type { Message } from '#shared/base/message'
import { inSystemLanguage } from '#shared/languages/all'
import { desktopText } from './users-choice'

export const applicationName = 'TickETCD Box Office'

/** The text of a dialog. */
export interface Saying {
  message: string
  detail: string
}

/** The page's window, unless it has been closed. */
export function windowOf(page: WebContents | undefined): BrowserWindow | undefined {
  return (page && !page.isDestroyed() && BrowserWindow.fromWebContents(page)) || undefined
}

/** Shows why the application cannot continue, and blocks until the dialog is dismissed. */
export const showFailure = (why: Message): void => dialog.showErrorBox(applicationName, inSystemLanguage(why))

/** Shows why an action failed. Unlike `showErrorBox`, this does not block the till from selling. */
export async function tell(page: WebContents | undefined, saying: Saying): Promise<void> {
  await show(page, saying, ['OK'])
}

/** Shows a notification at the bottom of the page (renderer/app/desktop-note.tsx). */
export function note(page: WebContents, sentence: string): void {
  if (page.isDestroyed()) return
  page.executeJavaScript(`window.showNote?.(${JSON.stringify(sentence)})`).catch(() => {})
}

/**
 * Offers one action alongside Cancel.
 *
 * @param isRisky makes Cancel the default button
 * @returns whether the user chose the action
 */
export async function offer(
  page: WebContents | undefined,
  saying: Saying,
  action: string,
  { isRisky = false } = {},
): Promise<boolean> {
  return (await show(page, saying, [desktopText().cancel, action], isRisky ? 0 : 1)) === 1
}

async function show(
  page: WebContents | undefined,
  { message, detail }: Saying,
  buttons: string[],
  defaultId = 0,
) {
  const options = {
    type: 'warning' as const,
    title: applicationName,
    message,
    detail,
    buttons,
    defaultId,
    cancelId: 0,
    noLink: true,
  }
  const window = windowOf(page)
  return (await (window ? dialog.showMessageBox(window, options) : dialog.showMessageBox(options))).response
}
