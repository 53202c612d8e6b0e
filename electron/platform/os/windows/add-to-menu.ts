/** `add-to-menu TARGET ICON` adds a shortcut to the user's Start menu. Shortcuts can only be written through COM. */
import { mkdirSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { productName } from '../../../../package.json'
import { startMenu } from './locations'
import { koffi, native } from './native'

const initialise = native('ole32', 'int32 __stdcall CoInitialize(void *reserved)')
const parseId = native('ole32', 'int32 __stdcall IIDFromString(str16 text, void *id)')
const createObject = native(
  'ole32',
  'int32 __stdcall CoCreateInstance(void *kind, void *outer, uint32 context, void *face, _Out_ void **made)',
)

const shellLink = '{00021401-0000-0000-C000-000000000046}'
const shellLinkInterface = '{000214F9-0000-0000-C000-000000000046}'
const fileInterface = '{0000010B-0000-0000-C000-000000000046}'
const [inProcess, minimised] = [1, 7]

/** Each method's index in its interface, and its parameters. */
const methods = {
  QueryInterface: [0, 'void *face, _Out_ void **found'],
  SetShowCmd: [15, 'int how'],
  SetIconLocation: [17, 'str16 path, int index'],
  SetPath: [20, 'str16 path'],
  Save: [6, 'str16 path, int remember'],
} as const

function expectSuccess(name: string, result: number): void {
  if (result < 0) throw new Error(`${name} failed with 0x${(result >>> 0).toString(16)}.`)
}

function call(object: unknown, name: keyof typeof methods, ...args: unknown[]): void {
  const { decode, proto, sizeof } = koffi()
  const [place, parameters] = methods[name]
  const method = decode(decode(object, 'void *'), place * sizeof('void *'), 'void *')
  const type = proto(`int32 __stdcall ${name}(void *self, ${parameters})`)
  expectSuccess(name, koffi().call(method, type, object, ...args))
}

function idOf(text: string): Buffer {
  const id = Buffer.alloc(16)
  parseId(text, id)
  return id
}

function writeShortcut(path: string, target: string, icon: string): void {
  const [link, file] = [[null], [null]]
  initialise(null)
  expectSuccess(
    'CoCreateInstance',
    createObject(idOf(shellLink), null, inProcess, idOf(shellLinkInterface), link),
  )
  call(link[0], 'SetPath', target)
  call(link[0], 'SetIconLocation', icon, 0)
  call(link[0], 'SetShowCmd', minimised)
  call(link[0], 'QueryInterface', idOf(fileInterface), file)
  call(file[0], 'Save', path, 1)
}

try {
  const [target = '', icon = ''] = process.argv.slice(2)
  const menu = startMenu({ environment: process.env, home: homedir })
  mkdirSync(menu, { recursive: true })
  writeShortcut(join(menu, `${productName}.lnk`), target, icon)
  process.stdout.write(`${productName} is in your Start menu.\n`)
} catch (error) {
  process.stderr.write(`The shortcut could not be made: ${(error as Error).message}\n`)
  process.exitCode = 1
}
