import { spawn } from 'node:child_process'
import { app } from 'electron'
import { coded } from '#shared/languages/coded'
import { noWindowStatus } from '../../platform/installation'
import type { Log } from '../../platform/logging/log'
import { showFailure } from './dialogs'
import { atEnd, end, isEnding } from './ending'

/**
 * Exits when no window can be rendered, so that an invisible process does not keep the data folder locked. The launcher
 * then retries without graphics acceleration, and falls back to the browser. If the system started the application
 * directly, the application takes both steps itself.
 *
 * @param browserHost the browser host's script and its flags
 */
export function giveUpWindows(why: string, browserHost: readonly string[], log: Log): void {
  if (isEnding()) return
  log.error({ 'event.action': 'no-window', 'event.reason': why }, 'cannot display a window')
  process.stderr.write(`${why}\n`)
  if (!process.connected) atEnd(() => startInstead(browserHost))
  end(noWindowStatus)
}

function startInstead(browserHost: readonly string[]): void {
  if (!app.commandLine.hasSwitch('disable-gpu')) {
    app.relaunch({ args: [...process.argv.slice(1), '--disable-gpu'] })
    return
  }
  const sentence = coded.start.opensInBrowser()
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1', TICKETCD_FROM_MENU: '1' }
  spawn(process.execPath, browserHost, { env, stdio: 'ignore', detached: true }).unref()
  showFailure(sentence)
}
