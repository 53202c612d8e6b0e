import { once } from 'node:events'
import { type WebContents, WebContentsView } from 'electron'
import type { SystemPrinters } from '../../../application/startup'
import { PAGE_SCHEME } from '../page-origin'

/** A driver waiting on its own dialog must not block the till's other print jobs forever. */
const patienceMs = 120_000

/** Provides a page with no window, so that it is invisible and does not keep the application alive. Scripts are disabled. */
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

/** Prints through Chromium, one job at a time. Chromium reports only whether the system accepted the job. */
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

/** Serves the document from memory, because it is too long for a `data:` URL and tickets must not be written to disk. */
async function load(page: WebContents, html: string): Promise<void> {
  const { protocol } = page.session
  const headers = {
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': "default-src 'none'; style-src 'unsafe-inline'; img-src data:",
  }
  protocol.handle(PAGE_SCHEME.scheme, () => new Response(html, { headers }))
  try {
    await page.loadURL(`${PAGE_SCHEME.scheme}://printing/`)
  } finally {
    protocol.unhandle(PAGE_SCHEME.scheme)
  }
}
