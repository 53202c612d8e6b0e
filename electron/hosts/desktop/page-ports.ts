import { ipcMain, MessageChannelMain } from 'electron'
import type { PagePort } from '../../application/router/serve'
import { overMessagePort } from '../../application/router/serve-message-port'
import type { Log } from '../../platform/logging/log'
import { isFromOurPage } from './page-origin'

/** A page requests a port to the router, and uses it for every call except those that print the page (page-printing.ts). */
export function handOutPorts(servePage: (port: PagePort) => void, log: Log): void {
  ipcMain.on('ticketcd:request-port', event => {
    if (!isFromOurPage(event)) {
      log.warn(
        { 'event.action': 'port-denied', 'url.full': event.senderFrame?.url },
        'refused a connection from an untrusted page',
      )
      return
    }
    const { port1, port2 } = new MessageChannelMain()
    servePage(overMessagePort(port1))
    event.sender.postMessage('ticketcd:port', null, [port2])
  })
}
