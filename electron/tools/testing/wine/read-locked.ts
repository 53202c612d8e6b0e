/** Runs under Wine. Reads the given file by every available method, and prints each method's error code, or "read". */
import { execFile } from 'node:child_process'
import fs, { cpSync, createReadStream, readFileSync } from 'node:fs'
import { copyFile, cp, open, readFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { promisify } from 'node:util'

const [file = ''] = process.argv.slice(2)
const handle = await open(file)
const byte = Buffer.alloc(1)
const inChild = `try { fs.readFileSync(process.argv[1]) } catch ({ code }) { console.log(code) }`

const ways: Record<string, () => unknown> = {
  readSync: () => fs.readSync(handle.fd, byte, 0, 1, 0),
  read: () => promisify(fs.read)(handle.fd, byte, 0, 1, 0),
  readFileSync: () => readFileSync(file),
  readFile: () => readFile(file),
  'readFile with a callback': () => promisify(fs.readFile)(file),
  'FileHandle.read': () => handle.read(byte, 0, 1, 0),
  'FileHandle.read with options': () => handle.read({ buffer: byte, position: 0 }),
  'FileHandle.readFile': () => handle.readFile(),
  'FileHandle.createReadStream': async () => (await open(file)).createReadStream({ end: 9 }).toArray(),
  createReadStream: () => createReadStream(file, { end: 9 }).toArray(),
  copyFile: () => copyFile(file, 'copy'),
  cp: () => cp(dirname(file), 'copies', { recursive: true }),
  cpSync: () => cpSync(dirname(file), 'copies', { recursive: true }),
  'a child with its own environment': async () => {
    const { stdout } = await promisify(execFile)(process.execPath, ['-e', inChild, file], { env: {} })
    if (stdout) throw Object.assign(new Error(), { code: stdout.trim() })
  },
  'FileHandle.read past the lock': () => handle.read(byte, 0, 1, 1),
  'createReadStream past the lock': () => createReadStream(file, { start: 1, end: 9 }).toArray(),
}

const outcomes: Record<string, unknown> = {}
for (const [name, way] of Object.entries(ways))
  outcomes[name] = await Promise.resolve()
    .then(way)
    .then(
      () => 'read',
      (error: NodeJS.ErrnoException) => error.code ?? error.message,
    )
await handle.close()
process.stdout.write(JSON.stringify(outcomes))
