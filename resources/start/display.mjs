import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { findProgram } from './debian.mjs'

/**
 * Starts a virtual display, so that test windows stay off the user's screen.
 *
 * @returns {Promise<{ env: Record<string, string>, stop(): void } | undefined>} `env` points a program at the display;
 * undefined
 * without Xvfb
 */
export async function startVirtualDisplay() {
  const program = process.platform === 'linux' && findProgram(['Xvfb'])
  if (!program) return undefined
  // Access control is off, because some tests start the application as another user. The server does not listen on the
  // network.
  const args = ['-displayfd', '1', '-screen', '0', '1920x1200x24', '-nolisten', 'tcp', '-ac', '-noreset']
  const server = spawn(program, args, { stdio: ['ignore', 'pipe', 'ignore'] })
  const ended = once(server, 'exit').then(([status]) => new Error(`Xvfb exited with ${status}.`))
  const started = await Promise.race([once(server.stdout, 'data'), ended])
  if (started instanceof Error) throw started
  const stop = () => void server.kill()
  process.once('exit', stop)
  const DISPLAY = `:${String(started[0]).trim()}`
  return { env: { DISPLAY, WAYLAND_DISPLAY: '', XDG_SESSION_TYPE: 'x11' }, stop }
}
