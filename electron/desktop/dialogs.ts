import { BrowserWindow, dialog, type WebContents } from 'electron'
import { inUsersLanguage } from './users-choice'

export const applicationName = 'TickETCD Box Office'

/** What a dialog says, in English. It is shown in the user's language. */
export interface Saying {
  message: string
  detail: string
}

/** The page's window, unless that has been closed since. */
export function windowOf(page: WebContents | undefined): BrowserWindow | undefined {
  return (page && !page.isDestroyed() && BrowserWindow.fromWebContents(page)) || undefined
}

/** Says why something was not done. The till goes on selling meanwhile, which it would not behind `showErrorBox`. */
export async function tell(page: WebContents | undefined, saying: Saying): Promise<void> {
  await show(page, saying, ['OK'])
}

/**
 * Offers one action beside Cancel.
 *
 * @param isRisky Enter cancels
 * @returns whether the user chose the action
 */
export async function offer(
  page: WebContents | undefined,
  saying: Saying,
  action: string,
  { isRisky = false } = {},
): Promise<boolean> {
  return (await show(page, saying, ['Cancel', action], isRisky ? 0 : 1)) === 1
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
    message: inUsersLanguage(message),
    detail: inUsersLanguage(detail),
    buttons: buttons.map(inUsersLanguage),
    defaultId,
    cancelId: 0,
    noLink: true,
  }
  const window = windowOf(page)
  return (await (window ? dialog.showMessageBox(window, options) : dialog.showMessageBox(options))).response
}
