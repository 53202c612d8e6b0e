/**
 * A worker thread that notifies its process of a logoff or shutdown. Only a window can receive these notifications, so
 * the thread creates a hidden one. The system kills the process as soon as that window responds, so the thread delays its
 * response while the main thread shuts down.
 */

import { parentPort } from 'node:worker_threads'
import { koffi, native } from './native'

const messageArguments = 'void *window, uint32 message, uintptr_t wParam, intptr_t lParam'
const windowProcedure = koffi().proto(`intptr_t __stdcall WindowProcedure(${messageArguments})`)

const createWindow = native<unknown>(
  'user32',
  `void * __stdcall CreateWindowExW(uint32 extendedStyle, str16 className, str16 title, uint32 style,
    int x, int y, int width, int height, void *parent, void *menu, void *instance, void *parameter)`,
)
const setProcedure = native(
  'user32',
  'intptr_t __stdcall SetWindowLongPtrW(void *window, int index, WindowProcedure *procedure)',
)
const defaultProcedure = native('user32', `intptr_t __stdcall DefWindowProcW(${messageArguments})`)
const destroyWindow = native('user32', 'int __stdcall DestroyWindow(void *window)')
const peekMessage = native(
  'user32',
  'int __stdcall PeekMessageW(void *message, void *window, uint32 first, uint32 last, uint32 remove)',
)
const setShutdownOrder = native(
  'kernel32',
  'int __stdcall SetProcessShutdownParameters(uint32 level, uint32 flags)',
)

const endSession = 0x16
const procedureIndex = -4
/** The highest shutdown level for applications, so that this process is notified before children such as etcd are killed. */
const firstToEnd = 0x3ff
const endsWithinMs = 20_000

function onMessage(window: unknown, message: number, wParam: number, lParam: number): number {
  // `wParam` is zero if the logoff was cancelled.
  if (message !== endSession || !wParam) return defaultProcedure(window, message, wParam, lParam)
  parentPort?.postMessage('end')
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, endsWithinMs)
  return 0
}

const window = createWindow(0, 'STATIC', 'TickETCD Box Office', 0, 0, 0, 0, 0, null, null, null, null)
if (!window) throw new Error('Windows does not let this process make a window.')
setProcedure(window, procedureIndex, koffi().register(onMessage, koffi().pointer(windowProcedure)))
setShutdownOrder(firstToEnd, 0)
process.once('exit', () => destroyWindow(window))

// Poll, because a thread that blocked while waiting for messages would keep the process from exiting.
const message = Buffer.alloc(48)
setInterval(() => {
  while (peekMessage(message, null, 0, 0, 1));
}, 100)
