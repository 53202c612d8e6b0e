import { once } from 'node:events'
import http, { type IncomingMessage } from 'node:http'
import https, { type RequestOptions } from 'node:https'
import { buffer } from 'node:stream/consumers'

/** Unlike `fetch`, this sends any path and header exactly as given, and does not decompress the response. */
export async function rawRequest(
  url: string,
  path: string,
  options: RequestOptions & { body?: string } = {},
) {
  const request = (url.startsWith('https:') ? https : http).request(url, { path, ...options })
  const [response] = (await once(request.end(options.body), 'response')) as [IncomingMessage]
  const bytes = await buffer(response)
  return { status: response.statusCode, headers: response.headers, bytes, text: String(bytes) }
}
