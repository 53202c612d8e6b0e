import { portNames } from '#shared/paper/port-names'
import type { Printers } from '../model'
import { native } from './native'
import { spooler } from './spooler'

const kernel = (declaration: string) => native('kernel32', declaration).async
const createFile = kernel(
  'intptr_t __stdcall CreateFileW(str16 name, uint32 access, uint32 sharing, void *security, uint32 creation, uint32 flags, void *template)',
)
const writeFile = kernel(
  'int __stdcall WriteFile(intptr_t file, void *bytes, uint32 size, _Out_ uint32 *written, void *overlapped)',
)
const closeHandle = kernel('int __stdcall CloseHandle(intptr_t handle)')
const getDefaultConfig = kernel(
  'int __stdcall GetDefaultCommConfigW(str16 name, void *config, _Inout_ uint32 *size)',
)
const setConfig = kernel('int __stdcall SetCommConfig(intptr_t port, void *config, uint32 size)')

const [mayWrite, mayReadAndWrite] = [0x4000_0000, 0xc000_0000]
const [openExisting, invalidHandle] = [3, -1]

export const printers: Printers = {
  ...spooler,
  async openPort(name) {
    if (!portNames.windows.test(name)) throw new Error(`${name} is not a printer port`)
    const isSerial = /^COM/i.test(name)
    const access = isSerial ? mayReadAndWrite : mayWrite
    // This prefix always refers to a device, never a file.
    const port = await createFile(`\\\\.\\${name}`, access, 0, null, openExisting, 0, null)
    if (port === invalidHandle) throw new Error(`${name} is missing or in use`)
    if (isSerial) await applyPortSettings(name, port)
    return {
      async write(bytes) {
        const written: [number] = [0]
        for (let rest = bytes; rest.length > 0; rest = rest.subarray(written[0]))
          if (!(await writeFile(port, rest, rest.length, written, null)) || written[0] === 0)
            throw new Error(`${name} takes no data`)
      },
      close: async () => void (await closeHandle(port)),
    }
  },
}

/** Windows does not automatically apply the speed set in Device Manager. A virtual port may have no settings. */
async function applyPortSettings(name: string, port: number): Promise<void> {
  const config = Buffer.alloc(1_024)
  const size = [config.length]
  if (await getDefaultConfig(name.toUpperCase(), config, size)) await setConfig(port, config, size[0])
}
