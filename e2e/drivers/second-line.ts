import { randomUUID } from 'node:crypto'
import { createORPCClient } from '@orpc/client'
import { RPCLink } from '@orpc/client/message-port'
import type { Page } from '@playwright/test'
import { readRunning } from '../../electron/cluster/data-folder/index'
import { openWindow, type TestWindow } from '../../electron/tools/testing/window'
import type { TillDriver } from './till'

/**
 * An extra connection, with its own session, to the till that shows `page`. Specs use it to bypass the UI. On the
 * desktop, the connection is routed through the page and closes when the page reloads.
 */
export async function secondLine(till: TillDriver, page: Page): Promise<TestWindow> {
  const address = (await readRunning(till.dataDir))?.address
  if (address) return openWindow(address)
  const { port1: near, port2: relay } = new MessageChannel()
  const hear = `hear${randomUUID()}`
  await page.exposeFunction(hear, (message: string) => relay.postMessage(message))
  const far = await page.evaluateHandle(async hear => {
    const answer = new Promise<MessageEvent>(resolve => addEventListener('message', resolve, { once: true }))
    Reflect.get(window, 'ticketcd').requestPort()
    const [port] = (await answer).ports
    if (port) port.onmessage = ({ data }) => Reflect.get(window, hear)(data)
    return port
  }, hear)
  relay.onmessage = ({ data }) => void far.evaluate((port, message) => port?.postMessage(message), data)
  near.start()
  return {
    terminal: createORPCClient(new RPCLink({ port: near })),
    async close() {
      near.close()
      await far.evaluate(port => port?.close())
    },
  }
}
