import type { DesktopSession } from '../model'
import { keepAwakeWith } from '../posix'
import { runTool, startTool } from '../run-tool'
import { onStopSignal } from '../signals'

const alert = [
  'on run argv',
  'display alert (item 1 of argv) message (item 2 of argv) as critical',
  'end run',
]

export const session: DesktopSession = {
  hasDisplay: () => true,
  open: (target, failsWithinMs) => startTool('open', [target], failsWithinMs),
  async showError(title, text) {
    await runTool('osascript', [...alert.flatMap(line => ['-e', line]), title, text]).catch(() => {})
  },
  onEnd: onStopSignal,
  keepAwake: () => keepAwakeWith('caffeinate', '-i'),
}
