import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { WebSocket, WebSocketServer } from 'ws'
import type { Channel } from '../../../services/api/channel'
import { createFanOut } from './fan-out'

/** A fan-out in which each message is its revision number, padded to `bytes`. */
async function served(bytes: number, subscribers: number) {
  const channel = {
    revision: 1,
    revisionAt: () => 0,
    bytesSince: () => Buffer.from(String(channel.revision).padEnd(bytes)),
  }
  const fanOut = createFanOut(channel as unknown as Channel)
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
  server.on('connection', socket => {
    fanOut.add(socket, undefined)
    socket.once('close', () => fanOut.remove(socket))
  })
  await once(server, 'listening')
  const address = `ws://127.0.0.1:${(server.address() as AddressInfo).port}`
  const sockets = Array.from({ length: subscribers }, () => new WebSocket(address))
  onTestFinished(() => {
    for (const socket of sockets) socket.terminate()
    server.close()
  })
  await Promise.all(sockets.map(socket => once(socket, 'message')))
  const change = () => {
    channel.revision++
    fanOut.changed()
  }
  return { fanOut, sockets, change }
}

it('drops a subscriber that does not read, and keeps serving one that does', async () => {
  const { fanOut, sockets, change } = await served(100_000, 2)
  const [deaf, reader] = sockets as [WebSocket, WebSocket]
  deaf.pause()
  for (let sent = 0; sent < 1_000 && fanOut.size > 1; sent++) {
    change()
    await once(reader, 'message')
  }
  expect([fanOut.size, reader.readyState]).toEqual([1, WebSocket.OPEN])
})

it('merges changes that arrive during a round, and brings every subscriber up to date', async () => {
  const { sockets, change } = await served(1, 60)
  const got = sockets.map(socket => {
    const revisions: number[] = []
    socket.on('message', message => revisions.push(Number(message)))
    return revisions
  })
  for (let changes = 0; changes < 8; changes++) change()
  await expect.poll(() => got.map(revisions => revisions.at(-1))).toEqual(Array(60).fill(9))
  expect(Math.max(...got.map(({ length }) => length))).toBe(2)
})
