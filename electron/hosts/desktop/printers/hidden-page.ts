import { once } from 'node:events'
import { type WebContents, WebContentsView } from 'electron'
import type { SystemPrinters } from '../../../application/startup'
import { PAGE_SCHEME } from '../page-origin'

/** A driver that waits for an answer in a dialog of its own must not hold the till's other papers up for ever. */
const patienceMs = 120_000

/** Lends a page that is in no window, so that it neither shows nor keeps the application alive. It runs no scripts. */
export async function withHiddenPage<T>(work: (page: WebContents) => Promise<T>): Promise<T> {
  const view = new WebContentsView({
    webPreferences: { partition: 'printing', sandbox: true, javascript: false, spellcheck: false },
  })
  try {
    return await work(view.webContents)
  } finally {
    view.webContents.close()
  }
}

/** Prints through Chromium, which says only whether the system took the job. One job at a time. */
export const printAsPage: SystemPrinters['print'] = async (deviceName, document, signal) => {
  const html = await document.html()
  const giveUp = AbortSignal.any([signal, AbortSignal.timeout(patienceMs)])
  await withHiddenPage(async page => {
    await load(page, html)
    giveUp.throwIfAborted()
    const options = {
      deviceName,
      silent: true,
      printBackground: true,
      duplexMode: 'simplex',
      margins: { marginType: 'printableArea' },
      pageSize: { width: microns(document.widthMm), height: microns(document.heightMm) },
    } as const
    await Promise.race([
      new Promise<void>((taken, refused) =>
        page.print(options, (isTaken, why) => (isTaken ? taken() : refused(new Error(why)))),
      ),
      once(giveUp, 'abort').then(() => giveUp.throwIfAborted()),
    ])
  })
  return { state: async () => 'printed', cancel: async () => {} }
}

const microns = (mm: number) => Math.round(mm * 1_000)

/** Serves the document from memory: it is too long for a `data:` address, and tickets must not lie in a file. */
async function load(page: WebContents, html: string): Promise<void> {
  const { protocol } = page.session
  const headers = {
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': "default-src 'none'; style-src 'unsafe-inline'",
  }
  protocol.handle(PAGE_SCHEME.scheme, () => new Response(html, { headers }))
  try {
    await page.loadURL(`${PAGE_SCHEME.scheme}://printing/`)
  } finally {
    protocol.unhandle(PAGE_SCHEME.scheme)
  }
}
