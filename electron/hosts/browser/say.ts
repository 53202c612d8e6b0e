import type { Message } from '#shared/base/message'
import { coded, englishOf } from '#shared/languages/coded'
import { platform } from '../../platform/os'
import type { NoWindowReason } from './app-window'

export const say = (sentence: string): void => void process.stderr.write(`${sentence}\n`)

/** Resolves once the line is written, because on some systems an immediate exit would lose it. */
export function print(line: string): Promise<void> {
  return new Promise(resolve => process.stdout.write(`${line}\n`, () => resolve()))
}

export async function sayAddress(why: NoWindowReason, address: string): Promise<void> {
  const sentence = coded.start[why]()
  const { port } = new URL(address)
  say(englishOf(sentence))
  say(
    `The address below works only on this computer. To reach it from another, use ssh -L ${port}:127.0.0.1:${port}; if this is a container, run it with --network=host. Ctrl+C stops the application.`,
  )
  await print(address)
  await sayOnDesktop(sentence)
}

/** Explains why the application is opening in a browser instead of a desktop window. */
export function sayBrowserOpens(why: string): void {
  say(`The application opens in a browser. ${why}`)
  void sayOnDesktop(coded.start.opensInBrowser())
}

/** Shows a message in a dialog if the application was started from the menu, where stderr is not visible. */
export async function sayOnDesktop(message: Message): Promise<void> {
  if (!process.env.TICKETCD_FROM_MENU || !platform.session.hasDisplay()) return
  // The languages are too much to load before the nodes start.
  const { inSystemLanguage } = await import('#shared/languages/all')
  await platform.session.showError('TickETCD Box Office', inSystemLanguage(message))
}
