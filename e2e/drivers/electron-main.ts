import { type ElectronApplication, expect, type Page } from '@playwright/test'
import { desktopOf } from './desktop'
import { inMain, keptInMain, windowOf } from './in-main'

/** The application that shows `page`, for a spec that runs only on the desktop. */
export function appOf(page: Page): ElectronApplication {
  const app = desktopOf(page)
  if (!app) throw new Error('This page is not in Electron')
  return app
}

/** Stubs the native dialogs, which are outside any page. Each stays open until the spec answers it. */
export async function systemDialogs(app: ElectronApplication) {
  const open = await keptInMain(app, ({ dialog }) => {
    const open: { says: string; answer(choice: string | undefined): void }[] = []
    dialog.showMessageBox = (...args: unknown[]) =>
      new Promise(resolve => {
        const { message, detail, buttons = [] } = args.at(-1) as Electron.MessageBoxOptions
        const answer = (choice = '') => resolve({ response: buttons.indexOf(choice), checkboxChecked: false })
        open.push({ says: `${message} ${detail}`, answer })
      })
    dialog.showSaveDialog = (...args: unknown[]) =>
      new Promise(resolve => {
        const { defaultPath } = args.at(-1) as Electron.SaveDialogOptions
        const answer = (path?: string) => resolve({ canceled: path === undefined, filePath: path ?? '' })
        open.push({ says: `Save ${defaultPath}`, answer })
      })
    dialog.showOpenDialog = (...args: unknown[]) =>
      new Promise(resolve => {
        const { properties = [], defaultPath = '' } = args.at(-1) as Electron.OpenDialogOptions
        const answer = (path?: string) => resolve({ canceled: !path, filePaths: path ? [path] : [] })
        open.push({ says: `${properties[0]} ${defaultPath}`.trim(), answer })
      })
    return open
  })
  const saying = () => open(open => open.map(({ says }) => says))
  return {
    saying,
    /** Waits for a dialog with this text, then presses a button or chooses a path. Cancels a picker if `choice` is omitted. */
    async answer(says: RegExp, choice?: string) {
      await expect.poll(saying).toEqual([expect.stringMatching(says)])
      await open((open, choice) => void setTimeout(open.splice(0)[0]?.answer ?? String, 0, choice), choice)
    },
  }
}

/** Chooses an item from the application menu. */
export const chooseInMenu = (app: ElectronApplication, label: string): Promise<void> =>
  inMain(
    app,
    ({ Menu }, label) => {
      const items = Menu.getApplicationMenu()?.items.flatMap(({ submenu }) => submenu?.items ?? [])
      const item = items?.find(one => one.label === label)
      if (!item) throw new Error(`The menu has no ${label}`)
      item.click()
    },
    label,
  )

/** Closes the page's window as its close button would. `page.close()` would not let the page prevent the window from closing. */
export async function closeWindow(page: Page): Promise<void> {
  // Without this listener, Playwright would handle the page's unload prompt instead of the application.
  page.on('dialog', () => {})
  const window = await windowOf(appOf(page), page)
  await window(window => void setTimeout(() => window.close()))
}

/** Resolves to the application's exit status. Call it while the application is still running. */
export function exitOf(app: ElectronApplication): Promise<number | null> {
  return new Promise(resolve => app.process().once('exit', resolve))
}
