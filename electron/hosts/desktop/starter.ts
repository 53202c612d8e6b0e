import { app } from 'electron'

/**
 * Communicates with the installed command or `npm start`, if one of them launched this process
 * (electron/platform/installation/desktop.ts). The command falls back to the browser if Electron exits before showing a
 * window or starting an orderly shutdown.
 */
export function answerStarter(): void {
  const sayUp = () => void (process.connected && process.send?.('up'))
  app.on('browser-window-created', (_event, window) => window.once('show', sayUp))
  app.once('will-quit', sayUp)
  // Killing the command should stop the application too.
  process.once('disconnect', () => process.kill(process.pid, 'SIGTERM'))
}
