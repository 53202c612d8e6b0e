import { app } from 'electron'

/**
 * Keeps in touch with the installed command or `npm start`, if that started this process (electron/platform/installation/desktop.ts). The command
 * opens the browser when Electron ends before it has shown a window or begun an orderly end.
 */
export function answerStarter(): void {
  const sayUp = () => void (process.connected && process.send?.('up'))
  app.on('browser-window-created', (_event, window) => window.once('show', sayUp))
  app.once('will-quit', sayUp)
  // Whoever kills the command means the application.
  process.once('disconnect', () => process.kill(process.pid, 'SIGTERM'))
}
