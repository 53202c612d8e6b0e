import { type CustomScheme, type IpcMainEvent, protocol } from 'electron'
import type { PageFiles } from '../../application/web/serving/page-files'
import { SECURITY_HEADERS } from '../../application/web/serving/security-headers'

/** The page has its own origin. With `file:`, it would share an origin with every file on the computer. */
export const PAGE_ORIGIN = 'app://box-office'
export const PAGE_URL = `${PAGE_ORIGIN}/index.html`

/** Register this before Electron is ready. `standard` gives the scheme origins; `secure` treats them like https. */
export const PAGE_SCHEME: CustomScheme = {
  scheme: 'app',
  privileges: { standard: true, secure: true, supportFetchAPI: true, codeCache: true },
}

/** Whether a URL belongs to the page's origin. */
export function isOfPage(url: string): boolean {
  return url.startsWith(`${PAGE_ORIGIN}/`)
}

/** Whether a message comes from the page's main frame, and that frame is still at our address. */
export function isFromOurPage(
  { sender, senderFrame }: Pick<IpcMainEvent, 'sender' | 'senderFrame'>,
  isOurs = isOfPage,
): boolean {
  return senderFrame !== null && senderFrame === sender.mainFrame && isOurs(senderFrame.url)
}

/** Serves the files of the built page, and nothing else, at `app://box-office/…`. */
export function servePageFiles(files: PageFiles): void {
  protocol.handle(PAGE_SCHEME.scheme, async ({ url, method }) => {
    const file = isOfPage(url) && method === 'GET' ? await files.get(new URL(url).pathname) : undefined
    if (!file) return new Response(null, { status: 404, headers: SECURITY_HEADERS })
    return new Response(new Uint8Array(await file.read()), {
      headers: {
        ...SECURITY_HEADERS,
        'content-type': file.contentType,
        'cache-control': file.cacheControl,
      },
    })
  })
}
