import { app, type BrowserWindow, Menu, type MenuItemConstructorOptions } from 'electron'
import { version } from '../../../package.json'
import type { Platform } from '../../platform/os/model'
import { applicationName, tell } from './dialogs'
import { icon } from './icon'
import { openPath } from './open-path'
import { desktopText, usersChoice } from './users-choice'

export interface MenuOptions {
  platform: Platform['name']
  dataDir: string
  openWindow(): void
  /** Adds the menu items for developers. */
  developing: boolean
}

/**
 * Sets the application's menu. F1 to F12 and Ctrl+Z belong to the counter, so no menu item uses them. If an item's role
 * defaults to one of these keys, its shortcut is changed or removed.
 */
export function setMenu(options: MenuOptions): void {
  app.setAboutPanelOptions({ applicationName, applicationVersion: version, iconPath: icon })
  const build = () => Menu.setApplicationMenu(Menu.buildFromTemplate(menuTemplate(options)))
  usersChoice.on('language', build)
  build()
}

/** Electron has no context menu, so this adds a browser-style one for fields and selected text. */
export function offerEditing(window: BrowserWindow): void {
  window.webContents.on('context-menu', (_event, { isEditable, selectionText }) => {
    const items = editItems().filter(({ role }) => isEditable || (role === 'copy' && selectionText !== ''))
    if (items.length > 0) Menu.buildFromTemplate(items).popup({ window })
  })
}

const editItems = (): MenuItemConstructorOptions[] => [
  { role: 'cut', label: desktopText().cut },
  { role: 'copy', label: desktopText().copy },
  { role: 'paste', label: desktopText().paste },
  { role: 'selectAll', label: desktopText().selectAll },
]

function menuTemplate({
  platform,
  dataDir,
  openWindow,
  developing,
}: MenuOptions): MenuItemConstructorOptions[] {
  const onMac = platform === 'macos'
  return [
    ...(onMac ? [{ role: 'appMenu' } as const] : []),
    {
      label: desktopText().file,
      submenu: [
        {
          id: 'new-window',
          label: desktopText().newWindow,
          accelerator: 'CmdOrCtrl+N',
          click: openWindow,
        },
        { type: 'separator' },
        { role: 'close', label: desktopText().closeWindow },
        ...(onMac
          ? []
          : [
              {
                label: desktopText().quit,
                accelerator: 'CmdOrCtrl+Q',
                click: () => app.quit(),
              },
            ]),
      ],
    },
    {
      label: desktopText().edit,
      submenu: [
        ...undoItems(onMac),
        { type: 'separator' },
        ...editItems().map(item => (onMac ? item : asKeyOfPage(item))),
      ],
    },
    {
      label: desktopText().view,
      submenu: [
        { role: 'resetZoom', label: desktopText().actualSize },
        { role: 'zoomIn', label: desktopText().larger },
        { role: 'zoomOut', label: desktopText().smaller },
        { type: 'separator' },
        // This role's default shortcut is F11 on Linux and Windows.
        {
          role: 'togglefullscreen',
          label: desktopText().fullScreen,
          accelerator: onMac ? 'Ctrl+Cmd+F' : 'Alt+Enter',
        },
        ...(developing
          ? [
              { type: 'separator' } as const,
              { role: 'toggleDevTools', label: desktopText().developerTools } as const,
            ]
          : []),
      ],
    },
    ...(onMac ? [{ role: 'windowMenu' } as const] : []),
    {
      role: 'help',
      label: desktopText().help,
      submenu: [
        {
          label: desktopText().manual,
          click: (_item, window) => void contentsOf(window)?.executeJavaScript('window.openHelp?.()'),
        },
        {
          label: desktopText().openDataFolder,
          click: (_item, window) => void showFolder(dataDir, contentsOf(window)),
        },
        ...(onMac
          ? []
          : [{ type: 'separator' } as const, { role: 'about', label: desktopText().about } as const]),
      ],
    },
  ]
}

async function showFolder(dataDir: string, page: Electron.WebContents | undefined): Promise<void> {
  if (await openPath(dataDir)) return
  await tell(page, { message: desktopText().noFolderProgram, detail: dataDir })
}

/** The browser handles undo in text fields itself, except on a Mac, where Cmd+Z works only through the menu's role. */
function undoItems(onMac: boolean): MenuItemConstructorOptions[] {
  if (onMac) return [{ role: 'undo' }, { role: 'redo' }]
  return [
    { label: desktopText().undo, click: (_item, window) => pressControlAnd('Z', window) },
    { label: desktopText().redo, click: (_item, window) => pressControlAnd('Y', window) },
  ]
}

/** The built-in role would select the page's text, whereas the shortcut selects seats in the hall editor. */
const asKeyOfPage = (item: MenuItemConstructorOptions): MenuItemConstructorOptions =>
  item.role === 'selectAll'
    ? { label: item.label ?? '', click: (_item, window) => pressControlAnd('A', window) }
    : item

/**
 * Sends the item's shortcut to the page, so that the item works in text fields and also in the hall editor, which has its
 * own undo.
 */
function pressControlAnd(keyCode: string, window: Electron.BaseWindow | undefined): void {
  for (const type of ['keyDown', 'keyUp'] as const)
    contentsOf(window)?.sendInputEvent({ type, keyCode, modifiers: ['control'] })
}

function contentsOf(window: Electron.BaseWindow | undefined): Electron.WebContents | undefined {
  return window !== undefined && 'webContents' in window
    ? (window as Electron.BrowserWindow).webContents
    : undefined
}
