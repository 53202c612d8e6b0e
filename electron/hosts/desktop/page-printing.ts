import { ipcMain, type WebContents } from 'electron'
import type { Log } from '../../platform/logging/log'
import { offer, tell } from './dialogs'
import { isFromOurPage } from './page-origin'
import { saveAs } from './save-as'
import { desktopText } from './users-choice'

/** Prints a page on request, or renders it as a PDF that the page then downloads (documents.ts). */
export function printPages(isOurs: (url: string) => boolean, log: Log): void {
  const answer = (channel: string, work: (page: WebContents, log: Log, heading: unknown) => unknown) =>
    ipcMain.handle(channel, (event, heading) => {
      if (isFromOurPage(event, isOurs)) return work(event.sender, log, heading)
      log.warn(
        { 'event.action': 'pdf-denied', 'url.full': event.senderFrame?.url },
        'refused to print for an untrusted page',
      )
      return undefined
    })
  answer('ticketcd:page-as-pdf', pdfOf)
  answer('ticketcd:print', print)
}

/** Opens the system print dialog. If printing fails, tells the user and offers a PDF. */
async function print(page: WebContents, log: Log, heading: unknown): Promise<void> {
  const hasPrinter = (await page.getPrintersAsync()).length > 0
  const problem = hasPrinter ? await printInDialog(page) : 'no printer'
  if (problem === undefined) return
  log.warn({ 'event.action': 'page-not-printed', 'event.reason': problem }, 'a page was not printed')
  const detail = hasPrinter ? desktopText().printerRefused : desktopText().noPrinter
  if (!(await offer(page, { message: desktopText().notPrinted, detail }, desktopText().saveAsPdf))) return
  const pdf = await pdfOf(page, log)
  if (pdf) await saveAs(page, `${nameFrom(heading)}.pdf`, pdf, log)
}

function nameFrom(heading: unknown): string {
  const words = typeof heading === 'string' ? heading.slice(0, 120).match(/[\p{L}\p{N}]+/gu) : null
  return words?.join('-').toLowerCase() ?? 'box-office'
}

/** @returns what went wrong, or undefined if the page was printed or the user cancelled */
function printInDialog(page: WebContents): Promise<string | undefined> {
  return new Promise(resolve =>
    // Electron 41 shows no dialog unless it is given an initial paper size.
    page.print({ usePrinterDefaultPageSize: true, printBackground: true }, (isTaken, why) =>
      resolve(isTaken || /cancel/i.test(why) ? undefined : why),
    ),
  )
}

async function pdfOf(page: WebContents, log: Log): Promise<Buffer | undefined> {
  try {
    return await page.printToPDF({ preferCSSPageSize: true, printBackground: true })
  } catch (error) {
    log.error({ 'event.action': 'pdf-failed', err: error }, 'could not make a PDF')
    void tell(page, {
      message: desktopText().noPdf,
      detail: desktopText().printToFile,
    })
    return undefined
  }
}
