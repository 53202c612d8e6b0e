import { get as getPlain } from 'node:http'
import { get as getSecure } from 'node:https'
import { text } from 'node:stream/consumers'
import type { Credentials } from '../access/model'
import { ClusterFailure } from '../model'

/**
 * Reads a member's metrics or version over HTTP. By default etcd serves them on its gRPC port, without sign-in.
 * @throws ClusterFailure `unavailable`
 */
export async function readWebSide(
  endpoint: string,
  path: '/metrics' | '/version',
  { authority, certificate, key }: Credentials = {},
  deadlineMs: number,
): Promise<string> {
  const url = new URL(path, endpoint)
  const signal = AbortSignal.timeout(deadlineMs)
  try {
    return await new Promise<string>((resolve, reject) => {
      const answered = (response: import('node:http').IncomingMessage) => {
        if (response.statusCode === 200) return void text(response).then(resolve, reject)
        response.resume()
        reject(new Error(`it answered with status ${response.statusCode}`))
      }
      const request =
        url.protocol === 'https:'
          ? getSecure(url, { signal, agent: false, ca: authority, cert: certificate, key }, answered)
          : getPlain(url, { signal, agent: false }, answered)
      request.once('error', reject)
    })
  } catch (error) {
    throw new ClusterFailure('unavailable', `No answer from ${url}: ${error}`, undefined, {
      cause: error,
    })
  }
}
