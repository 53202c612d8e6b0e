import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { DesktopSession } from '../model'
import { keepAwakeWith } from '../posix'
import { startTool } from '../run-tool'
import { onStopSignal } from '../signals'

export const session: DesktopSession = {
  hasDisplay: () => Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY),
  open: (target, failsWithinMs) => startTool('xdg-open', [target], failsWithinMs),
  async showError(title, text) {
    const dialogs = [
      ['zenity', '--error', '--no-markup', `--title=${title}`, `--text=${text}`],
      ['kdialog', '--title', title, '--error', text],
      ['notify-send', '--urgency=critical', '--', title, text],
      ['xmessage', '-center', `${title}: ${text}`],
    ] as const
    for (const [program, ...args] of dialogs)
      if (await once(spawn(program, args, { stdio: 'ignore' }), 'exit').catch(() => false)) return
  },
  onEnd: onStopSignal,
  keepAwake: reason =>
    keepAwakeWith('systemd-inhibit', '--what=idle:sleep', '--who=TickETCD Box Office', `--why=${reason}`),
}
