import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Message } from '#shared/base/message'
import { inSystemLanguage } from '#shared/languages/all'
import { coded, englishOf } from '#shared/languages/coded'
import { hasDisplay, type NoWindow } from './app-window'

export const say = (sentence: string): void => void process.stderr.write(`${sentence}\n`)

/** Resolves when the line is written: on some systems an immediate exit would lose it. */
export function print(line: string): Promise<void> {
  return new Promise(resolve => process.stdout.write(`${line}\n`, () => resolve()))
}

export async function sayAddress(why: NoWindow, address: string): Promise<void> {
  const sentence = why === 'no-display' ? coded.start.noDisplay() : coded.start.noBrowser()
  say(englishOf(sentence))
  say('Open this address in a browser on this computer. Press Ctrl+C to stop the application.')
  await print(address)
  await sayOnDesktop(sentence)
}

/** Says why the desktop application gives way to the browser. */
export function sayBrowserOpens(why: string): void {
  const sentence = coded.start.opensInBrowser()
  say(`${why} ${englishOf(sentence)}`)
  void sayOnDesktop(sentence)
}

const title = 'TickETCD Box Office'

/** Shows a sentence in a dialog when the application was started from the menu, where nobody sees stderr. */
export async function sayOnDesktop(message: Message): Promise<void> {
  if (!process.env.TICKETCD_FROM_MENU || !hasDisplay()) return
  const sentence = inSystemLanguage(message)
  const env = { ...process.env, TICKETCD_MESSAGE: sentence }
  for (const [program, ...args] of dialogs(sentence)) {
    const isShown = await once(spawn(program, args, { stdio: 'ignore', env }), 'exit').catch(() => false)
    if (isShown) return
  }
}

/** The programs that desktops have for a message, the best first. */
function dialogs(sentence: string): [string, ...string[]][] {
  const popup = `(New-Object -ComObject WScript.Shell).Popup($env:TICKETCD_MESSAGE, 0, '${title}', 16)`
  if (process.platform === 'win32') return [['powershell', '-NoProfile', '-Command', popup]]
  return [
    ['zenity', '--error', '--no-markup', `--title=${title}`, `--text=${sentence}`],
    ['kdialog', '--title', title, '--error', sentence],
    ['notify-send', '--urgency=critical', '--', title, sentence],
    ['xmessage', '-center', `${title}: ${sentence}`],
  ]
}
