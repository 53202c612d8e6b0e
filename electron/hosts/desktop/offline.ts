import { app } from 'electron'
import { platform } from '../../platform/os'

/**
 * Stops Chromium from making background requests, such as for dictionaries, components or a proxy script. Email, updates
 * and the cluster go through Node, which these switches do not affect. Call this before Electron is ready.
 */
export function keepChromiumOffline(): void {
  app.commandLine.appendSwitch('no-proxy-server')
  app.commandLine.appendSwitch('host-resolver-rules', 'MAP * ~NOTFOUND, EXCLUDE 127.0.0.1')
  app.on('session-created', session => {
    session.setSpellCheckerEnabled(false)
    if (platform.name !== 'macos') session.setSpellCheckerLanguages([])
  })
}
