import { once } from 'node:events'
import { request } from 'node:https'
import { connect } from 'node:tls'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { makeAuthority, makeNodeCertificate } from '../certificates'
import { drawPorts } from '../local'
import { openArrival } from './arrival'

const host = '127.0.0.1'
const secret = '12345678'

let port: number
/** Runs while the first till is being admitted. */
let meanwhile: (() => Promise<void>) | undefined
let close: () => Promise<void>
beforeEach(async () => {
  meanwhile = undefined
  const until = new Date(Date.now() + 60_000)
  const certificate = await makeNodeCertificate(await makeAuthority('Orpheum', { until }), [host], { until })
  const [first = 0] = await drawPorts(1)
  port = first
  const admit = async () => {
    const happens = meanwhile
    meanwhile = undefined
    await happens?.()
    return { endpoints: ['https://node'], hosts: [], authority: 'A', certificate: 'C', namespace: 'N' }
  }
  close = await openArrival({ address: host, port, certificate, secret, admit, onEnd() {} })
})
afterEach(() => close())

const post = (headers = {}) =>
  request({ host, port, method: 'POST', agent: false, rejectUnauthorized: false, headers })

async function join(): Promise<number | undefined> {
  const asked = post()
  asked.end(JSON.stringify({ secret, publicKey: 'K', folder: 'bar:/till', folderId: 'bar' }))
  const [response] = await once(asked, 'response')
  return response.resume().statusCode
}

it('admits only one till, even if an unknown client disconnects during the admission', async () => {
  const others: unknown[] = []
  meanwhile = async () => {
    const stranger = post({ 'content-length': 1_000 }).on('error', () => {})
    await new Promise(resolve => stranger.write('{', resolve))
    await new Promise(resolve => stranger.once('close', resolve).destroy())
    others.push(await join())
  }
  expect(await join()).toBe(200)
  expect(others).toEqual([403])
})

it('closes the connection on an oversized request', async () => {
  const stranger = connect({ host, port, rejectUnauthorized: false }).resume()
  const head = 'POST / HTTP/1.1\r\nhost: foyer\r\ncontent-length: 1000000000\r\n\r\n'
  stranger.write(head + 'x'.repeat(20_000))
  await once(stranger, 'end')
  expect(await join()).toBe(200)
})
