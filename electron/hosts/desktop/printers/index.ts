import { app, webContents } from 'electron'
import type { SystemPrinters } from '../../../application/startup'
import { listed, printWithCups } from './cups'
import { printAsPage, withHiddenPage } from './hidden-page'

/**
 * The system's printers. Windows prints through Chromium. On other systems the PDF goes straight to CUPS, because
 * Chromium would ignore the requested paper size and report rejected jobs as successful.
 */
export const systemPrinters: SystemPrinters = {
  async list() {
    await app.whenReady()
    // Any page returns the same list.
    const [open] = webContents.getAllWebContents()
    const printers = await (open?.getPrintersAsync() ?? withHiddenPage(page => page.getPrintersAsync()))
    return printers.map(listed)
  },
  // Checked per job, so that the spec can exercise the Windows path in Electron on Linux.
  print: (...job) => (process.platform === 'win32' ? printAsPage(...job) : printWithCups(...job)),
}
