/**
 * Loaded into every Node process under Wine. Windows refuses to read bytes that are locked through another handle, and
 * Node reports this as EBUSY. Wine maps each such lock to a Linux lock but still allows reads, so this script enforces
 * the lock instead.
 */
import { ChildProcess } from 'node:child_process'
import fs from 'node:fs'
import type { FileHandle } from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'

type File = fs.PathLike | number | FileHandle
type LockRange = [start: number, end: number]
/** Throws if a call with these arguments would touch locked bytes. */
type LockCheck = (...args: never[]) => void

const { readFileSync } = fs
const wholeFile: LockRange = [0, Number.POSITIVE_INFINITY]

function statsOf(file: File): fs.BigIntStats | undefined {
  const target = typeof file === 'object' && 'fd' in file ? file.fd : file
  try {
    if (typeof target === 'number') return fs.fstatSync(target, { bigint: true })
    return fs.statSync(target, { bigint: true })
  } catch {
    // The call itself will report what is wrong with the file.
    return undefined
  }
}

function refuseLocked(file: File, [start, end] = wholeFile): void {
  const stats = statsOf(file)
  if (!stats?.isFile()) return
  const locks = new RegExp(`POSIX +\\w+ +WRITE \\d+ \\S+:${stats.ino} (\\d+) (\\d+|EOF)$`, 'gm')
  for (const [, first, last] of readFileSync('Z:/proc/locks', 'utf8').matchAll(locks))
    if (Number(first) < Math.min(end, Number(stats.size)) && (last === 'EOF' || Number(last) >= start))
      throw Object.assign(new Error('EBUSY: resource busy or locked, read'), { code: 'EBUSY' })
}

/** The byte range requested from `read` or `readv`. Without a position, assume that the whole file is being read. */
function rangeOf([target, second, length, position]: unknown[]): LockRange {
  const options = (ArrayBuffer.isView(target) ? second : target) as fs.ReadSyncOptions | undefined
  const start = Number((Array.isArray(target) ? second : (position ?? options?.position)) ?? -1)
  const size = [length, options?.length, (target as Buffer | undefined)?.byteLength].find(Number.isInteger)
  if (!(start >= 0)) return wholeFile
  return [start, Array.isArray(target) ? wholeFile[1] : start + Number(size ?? wholeFile[1])]
}

const checkPart = (file: File, ...args: unknown[]) => refuseLocked(file, rangeOf(args))
const checkWhole = (file: File) => refuseLocked(file)

type NativeFunction = (...args: never[]) => unknown

function intercept(
  owner: object,
  name: string,
  around: (call: () => unknown, args: never[]) => unknown,
): void {
  const apply = (original: NativeFunction, self: unknown, args: never[]) =>
    around(() => original.apply(self, args), args)
  Reflect.set(owner, name, new Proxy(Reflect.get(owner, name), { apply }))
}

function guard(
  owner: object,
  name: string,
  check: LockCheck,
  fail: (error: unknown, args: unknown[]) => unknown,
) {
  intercept(owner, name, (call, args) => {
    try {
      check(...args)
    } catch (error) {
      return fail(error, args)
    }
    return call()
  })
}

const byThrowing = (error: unknown) => {
  throw error
}
const byRejecting = (error: unknown) => Promise.reject(error)
const byCallback = (error: unknown, args: unknown[]) => process.nextTick(args.at(-1) as NativeFunction, error)

// Streams call `read`, and the asynchronous `cp` calls `copyFile`.
const checks = { read: checkPart, readv: checkPart, readFile: checkWhole, copyFile: checkWhole }
for (const [name, check] of Object.entries(checks)) {
  guard(fs, name, check, byCallback)
  guard(fs, `${name}Sync`, check, byThrowing)
  if (name in fs.promises) guard(fs.promises, name, check, byRejecting)
}

intercept(fs.promises, 'open', async open => {
  const handle = (await open()) as FileHandle
  for (const name of ['read', 'readv', 'readFile'] as const)
    guard(handle, name, (...args) => checks[name](handle, ...args), byRejecting)
  return handle
})

const { cpSync } = fs
fs.cpSync = (source, destination, options) =>
  cpSync(source, destination, {
    ...options,
    filter(from, to) {
      const isCopied = options?.filter?.(from, to) ?? true
      if (isCopied) refuseLocked(from)
      return isCopied
    },
  })

// A child process with its own environment must load this script too.
const preload = `NODE_OPTIONS=${process.env.NODE_OPTIONS}`
intercept(ChildProcess.prototype, 'spawn', (spawn, [options]) => {
  const { envPairs } = options as unknown as { envPairs: string[] }
  if (!envPairs.some(pair => pair.startsWith('NODE_OPTIONS='))) envPairs.push(preload)
  return spawn()
})

syncBuiltinESMExports()
