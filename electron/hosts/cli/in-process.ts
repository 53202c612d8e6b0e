import { type CliCommands, installedCommands, runCli } from './run'

/** Runs a command with this process's standard streams and Ctrl+C handling. @returns the exit status */
export function runInProcess(
  args: readonly string[],
  commands: CliCommands = installedCommands,
): Promise<number> {
  const stop = new AbortController()
  // A second Ctrl+C gets the default behaviour and ends the process immediately.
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
