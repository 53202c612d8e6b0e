import { cp, readdir, rm } from 'node:fs/promises'
import { join, sep } from 'node:path'
import { runTool } from '../../platform/os/run-tool'

export const inProject = (...parts: string[]): string => join(import.meta.dirname, '../../..', ...parts)

const copied = [
  'out/main',
  'out/preload',
  'out/renderer',
  'docs',
  'README.md',
  'LICENSE',
  'package.json',
  'package-lock.json',
]

/** Paths in `node_modules`. */
const neverLoaded = [
  /\.(map|d\.ts)$/,
  /-musl$|^@koromix\/[^/]+\/musl_\w+$/,
  // koffi's manual, and the sources of its native library.
  /^koffi\/(doc|lib|vendor|cnoke\.cjs|CHANGELOG\.md|src\/koffi\/src\/abi)$/,
  /^koffi\/src\/.*\.(cc|hh|inc|def|txt)$/,
]

/** Fills `folder` with the built application and the packages that it loads on this platform. */
export async function copyApplication(folder: string, os: NodeJS.Platform, cpu: string): Promise<void> {
  for (const path of copied) await cp(inProject(path), join(folder, path), { recursive: true })
  const flags = ['--omit=dev', '--ignore-scripts', '--no-bin-links', '--prefer-offline', '--no-audit']
  await npm(['ci', ...flags, `--os=${os}`, `--cpu=${cpu}`, '--libc=glibc'], folder)
  const packages = join(folder, 'node_modules')
  const unused = (await readdir(packages, { recursive: true })).filter(path =>
    neverLoaded.some(pattern => pattern.test(path.replaceAll(sep, '/'))),
  )
  for (const path of unused) await rm(join(packages, path), { recursive: true, force: true })
  await rm(join(folder, 'package-lock.json'))
}

/** On Windows, `npm` is a script that needs a shell, so prefer the npm entry point that is running `npm run package`. */
function npm(args: string[], cwd: string): Promise<string> {
  const script = process.env.npm_execpath
  return script?.endsWith('npm-cli.js')
    ? runTool(process.execPath, [script, ...args], { cwd })
    : runTool('npm', args, { cwd })
}
