import { constants, setPriority } from 'node:os'
import pino from 'pino'

/** The application reads this log line by line. */
export const log = pino({ level: 'info' }, pino.destination(2))

const closesWithinMs = 10_000

/**
 * Sets up a child process to handle the application's messages. The process exits when the application ends or
 * disconnects.
 * @param close cleans up before the exit
 * @param options.isAwaited keeps the normal priority, for a process that does part of a command's own work
 * @returns a function that sends a message to the application
 */
export function workFor<To, From>(
  onMessage: (message: To) => void,
  close: () => Promise<void>,
  { isAwaited = false } = {},
): (message: From) => void {
  process.on('message', message => onMessage(message as To))
  process.once('disconnect', () => {
    // Force an exit if closing hangs on a dead cluster. If the application was killed, nothing else will end this
    // process.
    setTimeout(() => process.kill(process.pid, 'SIGKILL'), closesWithinMs)
    void close().finally(() => process.exit())
  })
  // A test run has a dozen busy processes, so a low-priority one would be starved for minutes.
  if (!isAwaited && !process.env.TICKETCD_TEST_SCRIPTS) setPriority(constants.priority.PRIORITY_BELOW_NORMAL)
  return message => void process.send?.(message)
}
