import { app, BrowserWindow, Menu, type MenuItemConstructorOptions } from 'electron'
import { inSystemLanguage } from '#shared/languages/all'
import { version } from '../../package.json'
import { applicationName, tell } from './dialogs'
import { openPath } from './open-path'

export interface MenuOptions {
  platform: NodeJS.Platform
  dataDir: string
  openWindow(): void
  /** Adds the menu items for developers. */
  developing: boolean
}

/**
 * Sets the application's menu. F1 to F12 and Ctrl+Z belong to the counter, so no item uses them. An item whose role
 * defaults to one of these keys gets another shortcut or none.
 */
export function setMenu(options: MenuOptions): void {
  app.setAboutPanelOptions({ applicationName, applicationVersion: version })
  Menu.setApplicationMenu(Menu.buildFromTemplate(menuTemplate(options)))
}

/** Gives fields and selected text the menu of the right mouse button that a browser has, and Electron lacks. */
export function offerEditing(window: BrowserWindow): void {
  window.webContents.on('context-menu', (_event, { isEditable, selectionText }) => {
    const items = editItems().filter(({ role }) => isEditable || (role === 'copy' && selectionText !== ''))
    if (items.length > 0) Menu.buildFromTemplate(items).popup({ window })
  })
}

const editItems = (): MenuItemConstructorOptions[] => [
  { role: 'cut', label: inSystemLanguage('Cut') },
  { role: 'copy', label: inSystemLanguage('Copy') },
  { role: 'paste', label: inSystemLanguage('Paste') },
  { role: 'selectAll', label: inSystemLanguage('Select all') },
]

function menuTemplate({
  platform,
  dataDir,
  openWindow,
  developing,
}: MenuOptions): MenuItemConstructorOptions[] {
  const onMac = platform === 'darwin'
  return [
    ...(onMac ? [{ role: 'appMenu' } as const] : []),
    {
      label: inSystemLanguage('File'),
      submenu: [
        {
          id: 'new-window',
          label: inSystemLanguage('New window'),
          accelerator: 'CmdOrCtrl+N',
          click: openWindow,
        },
        { type: 'separator' },
        { role: 'close', label: inSystemLanguage('Close window') },
        ...(onMac
          ? []
          : [{ label: inSystemLanguage('Quit'), accelerator: 'CmdOrCtrl+Q', click: closeWindows }]),
      ],
    },
    {
      label: inSystemLanguage('Edit'),
      submenu: [...undoItems(onMac), { type: 'separator' }, ...editItems()],
    },
    {
      label: inSystemLanguage('View'),
      submenu: [
        { role: 'resetZoom', label: inSystemLanguage('Actual size') },
        { role: 'zoomIn', label: inSystemLanguage('Larger') },
        { role: 'zoomOut', label: inSystemLanguage('Smaller') },
        { type: 'separator' },
        // This role's default shortcut is F11 on Linux and Windows.
        {
          role: 'togglefullscreen',
          label: inSystemLanguage('Full screen'),
          accelerator: onMac ? 'Ctrl+Cmd+F' : 'Alt+Enter',
        },
        ...(developing ? [{ type: 'separator' } as const, { role: 'toggleDevTools' } as const] : []),
      ],
    },
    ...(onMac ? [{ role: 'windowMenu' } as const] : []),
    {
      role: 'help',
      label: inSystemLanguage('Help'),
      submenu: [
        {
          label: inSystemLanguage('Open data folder'),
          click: (_item, window) => void showFolder(dataDir, contentsOf(window)),
        },
        ...(onMac
          ? []
          : [{ type: 'separator' } as const, { role: 'about', label: inSystemLanguage('About') } as const]),
      ],
    },
  ]
}

async function showFolder(dataDir: string, page: Electron.WebContents | undefined): Promise<void> {
  if (await openPath(dataDir)) return
  await tell(page, { message: 'This computer has no program that shows folders.', detail: dataDir })
}

/** Quits by closing all windows, so that the last one can ask for confirmation. The role `quit` would skip that. */
function closeWindows(): void {
  for (const window of BrowserWindow.getAllWindows()) window.close()
}

/** The browser handles undo in text fields itself, except on a Mac, where Cmd+Z works only through the menu's role. */
function undoItems(onMac: boolean): MenuItemConstructorOptions[] {
  if (onMac) return [{ role: 'undo' }, { role: 'redo' }]
  return [
    { label: inSystemLanguage('Undo'), click: (_item, window) => contentsOf(window)?.undo() },
    { label: inSystemLanguage('Redo'), click: (_item, window) => contentsOf(window)?.redo() },
  ]
}

function contentsOf(window: Electron.BaseWindow | undefined): Electron.WebContents | undefined {
  return window !== undefined && 'webContents' in window
    ? (window as Electron.BrowserWindow).webContents
    : undefined
}
