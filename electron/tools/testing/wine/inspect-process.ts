/** Runs under Wine. `inspect-process PID FILE` writes to FILE which program the process is running and whether it has a console. */
import { writeFileSync } from 'node:fs'
import { native } from '../../../platform/os/windows/native'

const openProcess = native<unknown>(
  'kernel32',
  'void * __stdcall OpenProcess(uint32 access, int inherit, uint32 pid)',
)
const imageName = native(
  'kernel32',
  'int __stdcall QueryFullProcessImageNameW(void *process, uint32 flags, void *name, _Inout_ uint32 *length)',
)
const freeConsole = native('kernel32', 'int __stdcall FreeConsole()')
const attachConsole = native('kernel32', 'int __stdcall AttachConsole(uint32 pid)')

const [pid, file = ''] = process.argv.slice(2)
const mayQuery = 0x1000
const name = Buffer.alloc(4_096)
const length: [number] = [name.length / 2]
if (!imageName(openProcess(mayQuery, 0, Number(pid)), 0, name, length))
  throw new Error(`Process ${pid} has ended.`)
freeConsole()
const hasConsole = attachConsole(Number(pid)) !== 0
writeFileSync(file, JSON.stringify({ program: name.toString('utf16le', 0, length[0] * 2), hasConsole }))
