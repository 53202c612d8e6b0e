import { app, webContents } from 'electron'
import type { SystemPrinters } from '../../../application/startup'
import { listed, printWithCups } from './cups'
import { printAsPage, withHiddenPage } from './hidden-page'

/**
 * The system's printers. Windows prints through Chromium. Elsewhere the PDF goes straight to CUPS, because Chromium
 * there prints on the printer's usual paper whatever size it is asked for, and calls a refused job a success.
 */
export const systemPrinters: SystemPrinters = {
  async list() {
    await app.whenReady()
    // Every page gives the same list.
    const [open] = webContents.getAllWebContents()
    const printers = await (open?.getPrintersAsync() ?? withHiddenPage(page => page.getPrintersAsync()))
    return printers.map(listed)
  },
  // Asked for each job, so that the spec can take Windows' way in Linux's Electron.
  print: (...job) => (process.platform === 'win32' ? printAsPage(...job) : printWithCups(...job)),
}
