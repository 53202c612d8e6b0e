import { Worker } from 'node:worker_threads'
import { childCommand } from '../../processes/child-command'
import type { DesktopSession } from '../model'
import { startTool } from '../run-tool'
import { onStopSignal } from '../signals'
import { native } from './native'

const messageBox = native(
  'user32',
  'int __stdcall MessageBoxW(void *owner, str16 text, str16 title, uint32 style)',
)
const setExecutionState = native('kernel32', 'uint32 __stdcall SetThreadExecutionState(uint32 flags)')

const [errorIcon, inForeground] = [0x10, 0x1_0000]
const [continuous, systemRequired] = [0x8000_0000, 0x1]

/** The execution state is per thread, so all wake locks share it. */
const wakeLocks = new Set<object>()
const applyWakeLocks = () => setExecutionState(continuous + (wakeLocks.size > 0 ? systemRequired : 0))

export const session: DesktopSession = {
  hasDisplay: () => true,
  open: (target, failsWithinMs) =>
    startTool('rundll32', ['url.dll,FileProtocolHandler', target], failsWithinMs),
  async showError(title, text) {
    await messageBox.async(null, text, title, errorIcon + inForeground)
  },
  onEnd(end) {
    onStopSignal(end)
    const command = childCommand('session-watch', import.meta.dirname)
    new Worker(command.at(-1) ?? '', { execArgv: command.slice(0, -1) })
      .once('message', () => end())
      // Without the watcher, a logoff behaves like a crash, which loses no data.
      .on('error', error => process.emitWarning(`A logoff will not be noticed: ${error.message}`))
      .unref()
  },
  async keepAwake() {
    const lock = {}
    wakeLocks.add(lock)
    return {
      isHeld: applyWakeLocks() === 0 ? 'unknown' : true,
      release() {
        wakeLocks.delete(lock)
        applyWakeLocks()
      },
    }
  },
}
