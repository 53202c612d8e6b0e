import { once } from 'node:events'
import { join } from 'node:path'
import pino from 'pino'
import roll from 'pino-roll'
import { ecsOptions } from './ecs'
import type { Log } from './log'
import { redactLine } from './redact'

/** For a process that has no data folder of its own to log to. */
export const noLog: Log = pino({ enabled: false })

export interface LogOptions {
  /** The folder that holds `logs/`. */
  dataDir: string
  service: { name: string; version: string }
  /** The lowest level that is written. Default: `info`. */
  level?: string
  /** The maximum file size, and the number of rotated files to keep. Default: 5 MiB and 9 files. */
  rotation?: { size: string; keep: number }
  /** Called once if the log cannot be written, e.g. on a full disk. The application continues without logging. */
  onFailure(error: Error): void
}

export interface LogFile {
  log: Log
  /** Flushes the buffer. Anything logged afterwards is dropped. */
  close(): Promise<void>
}

/** How many bytes are buffered while the disk is unwritable. Further output is dropped. */
const BUFFER_BYTES = 4 * 1024 * 1024

/**
 * Opens the application's rotating log, `<dataDir>/logs/box-office.<n>.log`. It holds redacted JSON lines with ECS field
 * names. The log is written in this process, because pino's worker thread would need files outside the bundle.
 *
 * @throws a file system error if the first file cannot be opened
 */
export async function openLog(options: LogOptions): Promise<LogFile> {
  const { size, keep } = options.rotation ?? { size: '5m', keep: 9 }
  const file = await roll({
    file: join(options.dataDir, 'logs', 'box-office'),
    extension: '.log',
    size,
    limit: { count: keep, removeOtherLogFiles: true },
    mkdir: true,
    mode: 0o600,
    maxLength: BUFFER_BYTES,
  })
  await once(file, 'ready')

  let failed = false
  file.on('error', (error: Error) => {
    if (!failed) options.onFailure(error)
    failed = true
  })

  let closed = false
  const destination = {
    write(line: string) {
      if (!closed) file.write(redactLine(line))
    },
  }
  return {
    log: pino(ecsOptions(options.service, options.level ?? 'info'), destination),
    async close() {
      if (closed) return
      closed = true
      const ended = once(file, 'close')
      file.end()
      // A write failure was already reported above, and must not prevent the application from exiting.
      await ended.catch(() => file.destroy())
    },
  }
}
