/** Reads the settings of Windows services. Unlike the output of Windows tools, the registry is not localised. */

import { filled, native } from './native'

const getValue = native(
  'advapi32',
  'int32 __stdcall RegGetValueW(intptr_t root, str16 key, str16 name, uint32 types, void *type, void *data, _Inout_ uint32 *size)',
)
const openKey = native(
  'advapi32',
  'int32 __stdcall RegOpenKeyExW(intptr_t root, str16 key, uint32 options, uint32 access, _Out_ intptr_t *opened)',
)
const valueAt = native(
  'advapi32',
  'int32 __stdcall RegEnumValueW(intptr_t key, uint32 index, void *name, _Inout_ uint32 *nameLength, void *zero, void *type, void *data, _Inout_ uint32 *size)',
)
const closeKey = native('advapi32', 'int32 __stdcall RegCloseKey(intptr_t key)')

const localMachine = 0x8000_0002 | 0
const [textType, numberType, mayQuery] = [0x2, 0x10, 0x1]

const keyOf = (service: string) => `SYSTEM\\CurrentControlSet\\Services\\${service}`
const textIn = (buffer: Buffer) => buffer.toString('utf16le').split('\0', 1)[0] ?? ''

const read = (service: string, name: string, type: number) =>
  filled((buffer, size) => getValue(localMachine, keyOf(service), name, type, null, buffer, size))

export const serviceNumber = (service: string, name: string): number | undefined =>
  read(service, name, numberType)?.readUInt32LE()

export function serviceText(service: string, name: string): string | undefined {
  const value = read(service, name, textType)
  return value && textIn(value)
}

/** All values of a key. */
export function serviceTexts(service: string): string[] | undefined {
  const opened = [0]
  if (openKey(localMachine, keyOf(service), 0, mayQuery, opened) !== 0) return undefined
  const name = Buffer.alloc(32_768)
  const texts: string[] = []
  for (;;) {
    const value = filled((buffer, size) =>
      valueAt(opened[0], texts.length, name, [name.length / 2], null, null, buffer, size),
    )
    if (!value) break
    texts.push(textIn(value))
  }
  closeKey(opened[0])
  return texts
}
