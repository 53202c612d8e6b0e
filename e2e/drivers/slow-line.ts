import type { Page } from '@playwright/test'

/** Delays every further request from this page to the terminal by `delayMs`. */
export async function slowLine(page: Page, delayMs: number): Promise<void> {
  await page.evaluate(ms => {
    const { send } = WebSocket.prototype
    WebSocket.prototype.send = function (data) {
      setTimeout(() => send.call(this, data), ms)
    }
    const { postMessage } = MessagePort.prototype
    MessagePort.prototype.postMessage = function (...message: [unknown]) {
      setTimeout(() => postMessage.apply(this, message), ms)
    }
  }, delayMs)
}
