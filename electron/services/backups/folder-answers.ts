import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { coded } from '#shared/languages/coded'
import { BackupFailure } from '../../cluster/etcd/backup/failure'

/** A disk may have to wake up first. */
const wakesWithinMs = 10_000
const lookInside = 'require("node:fs").readdirSync(process.argv[1])'
/** Prints a dot for each chunk that it reads. It does not check the content. */
const readThrough =
  'require("node:fs").createReadStream(process.argv[1],{highWaterMark:2**20}).on("data",()=>process.stdout.write("."))'

/**
 * Probes a folder from a child process. A disconnected network disk hangs instead of failing. In this process, that would
 * block one of the four threads that write all files, including the sales journal. Only a hang is reported; other errors
 * are ignored.
 * @throws BackupFailure `silent`
 */
export const requireAnswer = (folder: string): Promise<void> => askAside(lookInside, folder)

/**
 * Like `requireAnswer`, for a file that is about to be read. This also puts the file in the system's cache.
 * @throws BackupFailure `silent`
 */
export const requireReadable = (path: string, patienceMs?: number): Promise<void> =>
  askAside(readThrough, path, patienceMs)

/** @param patienceMs how long to wait for the script to finish or report progress */
async function askAside(script: string, path: string, patienceMs = wakesWithinMs): Promise<void> {
  const asking = spawn(process.execPath, ['-e', script, path], {
    stdio: ['ignore', 'pipe', 'ignore'],
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    windowsHide: true,
  })
  const late = new Promise<'late'>(resolve => {
    const timer = setTimeout(() => resolve('late'), patienceMs)
    asking.stdout.on('data', () => timer.refresh())
    asking.once('exit', () => clearTimeout(timer))
  })
  const outcome = await Promise.race([once(asking, 'exit').catch(() => {}), late])
  if (outcome !== 'late') return
  asking.kill('SIGKILL')
  asking.stdout.destroy()
  asking.unref()
  throw new BackupFailure('silent', coded.cluster.silent(path))
}
