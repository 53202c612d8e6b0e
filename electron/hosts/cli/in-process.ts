import { type CliCommands, installedCommands, runCli } from './run'

/** Runs a command with this process's streams and its Ctrl+C. @returns the exit status */
export function runInProcess(
  args: readonly string[],
  commands: CliCommands = installedCommands,
): Promise<number> {
  const stop = new AbortController()
  // A second Ctrl+C ends the process at once, as it does by default.
  process.once('SIGINT', () => stop.abort())
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error
    // The reader, such as `head`, has read enough.
    process.exit()
  })
  const io = {
    out: (line: string) => void process.stdout.write(`${line}\n`),
    err: (line: string) => void process.stderr.write(`${line}\n`),
  }
  return runCli(args, io, stop.signal, commands)
}
