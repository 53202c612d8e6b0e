import { writeFileSync } from 'node:fs'
import { app, told } from './application'
import { answers, DownloadItem, ipcMain, menuNow, permissions, protocolHandlers, session } from './platform'
import { windows } from './windows'

/** The events that a test can trigger in the application. Each returns how the application reacted. */

const lastWindow = () => {
  const window = windows.at(-1)
  if (!window) throw new Error('there is no window')
  return window
}

/** Emits an event, and returns whether a listener prevented it. */
function prevented(emit: (event: { preventDefault(): void }) => void): boolean {
  let result = false
  emit({
    preventDefault() {
      result = true
    },
  })
  return result
}

export const deeds = {
  told: () => told,
  windows: () =>
    windows.map(({ options, shown, maximized, webContents: { url, reloads } }) => ({
      options,
      shown,
      maximized,
      url,
      reloads,
    })),

  startAgain: () => app.emit('second-instance'),
  closeWindow: () => lastWindow().close(),

  /** Emits Electron's navigation event for the page or a frame, and returns whether the application blocked it. */
  isHeldBack(event: 'will-navigate' | 'will-redirect' | 'will-frame-navigate', url: string): boolean {
    return prevented(details => lastWindow().webContents.emit(event, { ...details, url }))
  },
  embed: () => prevented(event => lastWindow().webContents.emit('will-attach-webview', event)),
  openWindow: (url: string) => lastWindow().webContents.openHandler({ url }).action,
  breakDown(reason: string): void {
    lastWindow().webContents.emit('render-process-gone', {}, { reason, exitCode: 5 })
  },

  requestPermission(permission: string): boolean | undefined {
    let answer: boolean | undefined
    permissions.request?.(lastWindow().webContents, permission, granted => {
      answer = granted
    })
    return answer
  },
  checkPermission: (permission: string, origin: string) => permissions.check?.(null, permission, origin),
  useDevice: () => permissions.device?.(),

  async fetch(url: string, method = 'GET') {
    const answer = await protocolHandlers.get(new URL(url).protocol.replace(':', ''))?.(
      new Request(url, { method }),
    )
    return (
      answer && {
        status: answer.status,
        headers: Object.fromEntries(answer.headers),
        body: await answer.text(),
      }
    )
  },

  /** Asks for a port as the page, a frame in it, or a page that navigated away. Returns whether a port came. */
  requestPort(asWhom: 'page' | 'frame' | 'gone'): boolean {
    const { webContents } = lastWindow()
    const before = webContents.ports.length
    const senderFrame = { page: webContents.mainFrame, frame: { url: webContents.url }, gone: null }[asWhom]
    ipcMain.emit('ticketcd:request-port', { sender: webContents, senderFrame })
    return webContents.ports.length > before
  },
  /** Asks for the page as a PDF. Returns the start of the PDF, or undefined if there is none. */
  async pageAsPdf(asWhom: 'page' | 'frame', isBroken = false): Promise<string | undefined> {
    const { webContents } = lastWindow()
    webContents.isBroken = isBroken
    const senderFrame = asWhom === 'page' ? webContents.mainFrame : { url: webContents.url }
    const pdf = await answers.get('ticketcd:page-as-pdf')?.({ sender: webContents, senderFrame })
    return pdf instanceof Uint8Array ? Buffer.from(pdf).toString('latin1', 0, 5) : undefined
  },
  goTo(url: string): void {
    lastWindow().webContents.url = url
  },
  ask: (message: string) => lastWindow().webContents.ports.at(-1)?.ask(message),

  /** Simulates a download. Returns the file's path, `asked` if a person is asked, or undefined if it is cancelled. */
  download(url: string, mimeType: string, fileName: string): string | undefined {
    const item = new DownloadItem(url, mimeType, fileName)
    if (
      prevented(event => session.defaultSession.emit('will-download', event, item, lastWindow().webContents))
    )
      return undefined
    if (!item.savePath) return 'asked'
    writeFileSync(item.savePath, fileName)
    item.emit('done', {}, 'completed')
    return item.savePath
  },

  /** The menu, without its functions. */
  menu: () => JSON.parse(JSON.stringify(menuNow())) as unknown,
  choose(menuLabel: string, itemLabel: string): void {
    const items = menuNow().find(({ label }) => label === menuLabel)?.submenu
    const item = Array.isArray(items) ? items.find(({ label }) => label === itemLabel) : undefined
    if (!item?.click) throw new Error(`there is no ${menuLabel} > ${itemLabel}`)
    item.click({} as never, undefined, {} as never)
  },
}

export type Deeds = typeof deeds
