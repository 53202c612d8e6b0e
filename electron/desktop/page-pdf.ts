import { dialog, ipcMain } from 'electron'
import { inSystemLanguage } from '#shared/languages/all'
import type { Log } from '../logging/log'
import { isFromOurPage } from './page-origin'

/** The page's style sheets do not apply in the footer, so its styles are inline. */
const pageNumber = `<p style="width: 100%; margin: 0 12mm; text-align: right; font: 7pt sans-serif; color: #5b6472">
  <span class="pageNumber"></span> / <span class="totalPages"></span></p>`

/**
 * Renders a page as a PDF at its request, as it would be printed. The user chooses where to save the PDF when the page
 * hands it over (documents.ts).
 */
export function drawPages(log: Log): void {
  ipcMain.handle('ticketcd:page-as-pdf', async event => {
    if (!isFromOurPage(event)) {
      log.warn(
        { 'event.action': 'pdf-denied', 'url.full': event.senderFrame?.url },
        'refused to make a PDF for a page that is not ours',
      )
      return undefined
    }
    try {
      return await event.sender.printToPDF({
        preferCSSPageSize: true,
        printBackground: true,
        displayHeaderFooter: true,
        headerTemplate: '<span></span>',
        footerTemplate: pageNumber,
      })
    } catch (error) {
      log.error({ 'event.action': 'pdf-failed', err: error }, 'could not make a PDF')
      dialog.showErrorBox(
        inSystemLanguage('The PDF could not be created'),
        inSystemLanguage('Choose Export, then “Print…”, and select a printer that saves to a file.'),
      )
      return undefined
    }
  })
}
