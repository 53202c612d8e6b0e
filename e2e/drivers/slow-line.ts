import type { Page } from '@playwright/test'

/** Delays every subsequent request from this page to the terminal by `delayMs`. @returns a function that removes the delay */
export async function slowLine(page: Page, delayMs: number): Promise<() => Promise<void>> {
  const line = await page.evaluateHandle(ms => {
    const delay = { ms }
    const { send } = WebSocket.prototype
    WebSocket.prototype.send = function (data) {
      setTimeout(() => send.call(this, data), delay.ms)
    }
    const { postMessage } = MessagePort.prototype
    MessagePort.prototype.postMessage = function (...message: [unknown]) {
      setTimeout(() => postMessage.apply(this, message), delay.ms)
    }
    return delay
  }, delayMs)
  return () => line.evaluate(delay => void Object.assign(delay, { ms: 0 }))
}
