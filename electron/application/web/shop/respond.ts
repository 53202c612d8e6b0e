import type { OutgoingHttpHeaders, ServerResponse } from 'node:http'
import { promisify } from 'node:util'
import { brotliCompress, constants, gzip } from 'node:zlib'

/** Smaller responses fit into one packet anyway. */
const compressedFromBytes = 1_000

export function respond(
  response: ServerResponse,
  status: number,
  headers: OutgoingHttpHeaders,
  body: Buffer | string = '',
): void {
  response.writeHead(status, { ...headers, 'content-length': Buffer.byteLength(body) }).end(body)
}

/** For a person who gets no page, such as one whose proxy is set up wrongly. */
export const respondInWords = (response: ServerResponse, status: number, words: string): void =>
  respond(response, status, { 'content-type': 'text/plain; charset=utf-8' }, words)

export type Reusable = (response: ServerResponse) => Promise<void>

/**
 * A response that many visitors get. It is compressed once for each encoding, and off the cashier's thread.
 * @param quality Brotli's, from 0 to 11
 */
export function reusable(headers: OutgoingHttpHeaders, body: Buffer, quality: number): Reusable {
  const params = { [constants.BROTLI_PARAM_QUALITY]: quality }
  const encoders = {
    br: () => promisify(brotliCompress)(body, { params }),
    gzip: () => promisify(gzip)(body),
  }
  const encoded: { br?: Promise<Buffer>; gzip?: Promise<Buffer> } = {}
  return async response => {
    const accepted = (response.req.headers['accept-encoding'] ?? '')
      .split(',')
      .flatMap(entry => (/q=0[.0]*\s*$/.test(entry) ? [] : entry.split(';')[0]?.trim()))
    const encoding = (['br', 'gzip'] as const).find(name => accepted.includes(name))
    response.setHeader('vary', 'accept-encoding')
    if (!encoding || body.length < compressedFromBytes) return respond(response, 200, headers, body)
    encoded[encoding] ??= encoders[encoding]()
    respond(response, 200, { ...headers, 'content-encoding': encoding }, await encoded[encoding])
  }
}
