import type { IncomingMessage, RequestListener } from 'node:http'
import { hostProof } from '#shared/base/host-proof'
import type { Log } from '../../../platform/logging/log'
import type { WebAccessGuard } from './access'
import type { PageFiles } from './page-files'
import { SECURITY_HEADERS } from './security-headers'

/** Serves the page's files and nothing else. If the page sends a challenge, the response proves that this is the page's till. */
export function serveFiles(files: Pick<PageFiles, 'get'>, access: WebAccessGuard, log: Log): RequestListener {
  return async (request, response) => {
    const { status, headers, body } = await answer(request)
    response.writeHead(status, { ...SECURITY_HEADERS, 'content-length': body.length, ...headers })
    response.end(request.method === 'HEAD' ? undefined : body)
  }

  async function answer({ method, headers, url = '' }: IncomingMessage): Promise<FileResponse> {
    const denial = access.toFiles(headers)
    if (denial) {
      log.warn({ 'event.action': 'request-denied', 'event.reason': denial }, 'a request was rejected')
      return empty(403)
    }
    if (method !== 'GET' && method !== 'HEAD') return empty(405, { allow: 'GET, HEAD' })
    // The path is not decoded: it must match an entry in the list of files exactly.
    const address = url.split('?', 1)[0] ?? ''
    const file = await files.get(address)
    if (!file) return address === '/' ? beingReplaced : empty(404)
    try {
      const body = await file.read()
      const proof = access.proofFor(headers)
      return {
        status: 200,
        headers: {
          'content-type': file.contentType,
          'cache-control': file.cacheControl,
          ...(proof && { [hostProof.proofHeader]: proof }),
        },
        body,
      }
    } catch (error) {
      log.error(
        { 'event.action': 'page-file-unreadable', err: error },
        'could not read one of the page’s files',
      )
      return address === '/' ? beingReplaced : empty(500)
    }
  }
}

interface FileResponse {
  status: number
  headers: Record<string, string>
  body: Buffer
}

/** Sent when a build has removed the old files but has not yet written the new ones. The browser then retries. */
const beingReplaced: FileResponse = {
  status: 503,
  headers: { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store', refresh: '1' },
  body: Buffer.from('TickETCD Box Office is being updated. This page reloads in a moment.'),
}

function empty(status: number, headers: Record<string, string> = {}): FileResponse {
  return { status, headers, body: Buffer.alloc(0) }
}
