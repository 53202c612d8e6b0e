import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { buffer } from 'node:stream/consumers'

const patienceMs = 10_000
/** Values of `job-state` (RFC 8011, 5.3.7). Those between the two are stopped, cancelled and aborted. */
const [processing, completed] = [5, 9]
const notFound = 0x0406

/** An attribute of IPP (RFC 8010, 3.1.4), up to its value. */
const named = (tag: number, name: string, valueLength: number) =>
  Buffer.from([tag, 0, name.length, ...Buffer.from(name), 0, valueLength])
const attribute = (tag: number, name: string, value: string) =>
  Buffer.concat([named(tag, name, value.length), Buffer.from(value)])

/**
 * Asks CUPS what became of a job. It takes IPP, because `lpstat` shows a job that was given up like one that was printed.
 * @param server as `lpstat -H` names it: a socket's path, or a host with its port
 */
export async function jobState(server: string, id: number): Promise<'waiting' | 'printed' | 'lost'> {
  const answer = await ask(
    server,
    Buffer.concat([
      // Version 1.1, Get-Job-Attributes, request 1, and the operation's attributes.
      Buffer.from([1, 1, 0, 9, 0, 0, 0, 1, 1]),
      attribute(0x47, 'attributes-charset', 'utf-8'),
      attribute(0x48, 'attributes-natural-language', 'en'),
      attribute(0x45, 'job-uri', `ipp://localhost/jobs/${id}`),
      attribute(0x44, 'requested-attributes', 'job-state'),
      Buffer.from([3]),
    ]),
  )
  // A server that keeps no history forgets a job as soon as it is over.
  if (id > 0 && answer.readUInt16BE(2) === notFound) return 'printed'
  const head = named(0x23, 'job-state', 4)
  const at = answer.indexOf(head)
  if (at < 0) return 'lost'
  const state = answer.readUInt32BE(at + head.length)
  return state <= processing ? 'waiting' : state === completed ? 'printed' : 'lost'
}

async function ask(server: string, question: Buffer): Promise<Buffer> {
  const isSocket = server.startsWith('/')
  const asking = request(`http://${isSocket ? 'localhost' : server}/`, {
    ...(isSocket && { socketPath: server }),
    method: 'POST',
    headers: { 'content-type': 'application/ipp' },
    agent: false,
    signal: AbortSignal.timeout(patienceMs),
  })
  const [response] = (await once(asking.end(question), 'response')) as [IncomingMessage]
  return buffer(response)
}
