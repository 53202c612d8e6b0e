import { win32 } from 'node:path'
import type { Autostart } from '../model'
import { startMenu } from './locations'

const { dirname, join } = win32

/** Strips quotes, which would let the rest of the line run as a command. Paths cannot contain them, and PATH needs none. */
const quoted = (text: string) => `"${text.replaceAll('"', '').replaceAll('%', '%%')}"`
/** A backslash at the end, as in `E:\`, would escape the closing quote. */
const argument = (word: string) => quoted(word.replace(/\\+$/, '$&$&'))

/** A batch file in the Startup folder. Its console closes immediately. The file deletes itself if the program is gone. */
export const autostart: Autostart = {
  entry({ name, node, script, args, environment }, user) {
    const lines = [
      '@echo off',
      'setlocal DisableDelayedExpansion',
      'chcp 65001 >nul',
      `if not exist ${quoted(node)} (del "%~f0" & exit)`,
      ...Object.entries(environment).map(pair => `set ${quoted(pair.join('='))}`),
      [node, join(dirname(script), 'detach.js'), script, ...args].map(argument).join(' '),
    ]
    return {
      path: join(startMenu(user), 'Startup', `${name}.cmd`),
      text: `${lines.join('\r\n')}\r\n`,
    }
  },
  // This requires an administrator, so the installer adds a task that runs these files at boot.
  async allowBeforeSignIn() {},
}
