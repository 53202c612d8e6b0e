/** The minimum of the Internet Printing Protocol (RFC 8010) needed to query a CUPS server. */

import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { buffer } from 'node:stream/consumers'

const patienceMs = 10_000
const tags = { operation: 1, end: 3, firstValue: 0x10, boolean: 0x22, enum: 0x23, uri: 0x45, keyword: 0x44 }
const notFound = 0x0406

/** The attributes of one printer or job. Multiple values of an attribute are joined with commas. */
export type IppAttributes = Record<string, string | undefined>

const sized = (text: string) => [0, text.length, ...Buffer.from(text)]
const attribute = (tag: number, name: string, value: string) => [tag, ...sized(name), ...sized(value)]

/**
 * @param server a socket path or a host and port, as printed by `lpstat -H`
 * @returns an entry for each printer or job found
 * @throws if the server is unreachable or rejects the request
 */
export async function askIpp(
  server: string,
  { operation, jobId, wanted }: { operation: number; jobId?: number; wanted: string[] },
): Promise<IppAttributes[]> {
  const question = Buffer.from([
    // Version 1.1, the operation, and request number 1.
    ...[1, 1, operation >> 8, operation & 0xff, 0, 0, 0, 1, tags.operation],
    ...attribute(0x47, 'attributes-charset', 'utf-8'),
    ...attribute(0x48, 'attributes-natural-language', 'en'),
    ...(jobId === undefined ? [] : attribute(tags.uri, 'job-uri', `ipp://localhost/jobs/${jobId}`)),
    ...wanted.flatMap((name, n) => attribute(tags.keyword, n === 0 ? 'requested-attributes' : '', name)),
    tags.end,
  ])
  const answer = await post(server, question)
  const status = answer.readUInt16BE(2)
  if (status > 0xff && status !== notFound) throw new Error(`CUPS answered with the status ${status}`)
  // The first group describes the response itself.
  return groupsIn(answer).slice(1)
}

function groupsIn(answer: Buffer): IppAttributes[] {
  const groups: IppAttributes[] = []
  let at = 8
  const field = () => {
    const start = at + 2
    at = start + answer.readUInt16BE(at)
    return answer.subarray(start, at)
  }
  let group: IppAttributes = {}
  let name = ''
  for (let tag = answer.readUInt8(at++); tag !== tags.end; tag = answer.readUInt8(at++)) {
    if (tag < tags.firstValue) {
      group = {}
      groups.push(group)
      continue
    }
    name = field().toString() || name
    const bytes = field()
    const value = tag === tags.boolean ? bytes[0] === 1 : tag === tags.enum ? bytes.readUInt32BE() : bytes
    group[name] = name in group ? `${group[name]},${value}` : `${value}`
  }
  return groups
}

async function post(server: string, question: Buffer): Promise<Buffer> {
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
