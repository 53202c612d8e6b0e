import { hostProof } from '#shared/base/host-proof'
import { ForeignTerminal, type OpenLine } from './line'
import { rpcAddress } from './page-key'
import { overWebSocket } from './web-socket'

/**
 * Opens connections to the browser host that shares this page's key. On each connection, the host must prove that it has
 * the key before the page sends the key. After a restart, the port may belong to another program, another till, or a
 * newer build with a different page.
 */
export function toOwnHost(key: string): OpenLine {
  const openLine = overWebSocket(rpcAddress(key))
  return async () => {
    const challenge = crypto.randomUUID()
    const headers = { [hostProof.challengeHeader]: challenge }
    const answer = await fetch('/', { headers, cache: 'no-store' })
    // This can happen while a new build is replacing the page's files, for example.
    if (!answer.ok) throw new Error(`The terminal answered with ${answer.status}`)
    if (answer.headers.get(hostProof.proofHeader) !== (await proofOf(key, challenge)))
      throw new ForeignTerminal()
    if (isThisPage(await answer.text())) return openLine()
    window.location.reload()
    return new Promise(() => {})
  }
}

async function proofOf(key: string, challenge: string): Promise<string> {
  const encoder = new TextEncoder()
  const algorithm = { name: 'HMAC', hash: 'SHA-256' }
  const secret = await crypto.subtle.importKey('raw', encoder.encode(key), algorithm, false, ['sign'])
  const text = encoder.encode(hostProof.text(window.location.host, challenge))
  const bytes = new Uint8Array(await crypto.subtle.sign('HMAC', secret, text))
  return Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join('')
}

/** Whether `html` loads the same scripts as this page. Their file names contain a content hash. */
function isThisPage(html: string): boolean {
  const scripts = [...document.querySelectorAll('script[type=module]')]
  return scripts.every(script => html.includes(script.getAttribute('src') ?? ''))
}
