import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'

const openers: Partial<Record<NodeJS.Platform, [string, ...string[]]>> = {
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
  darwin: ['open'],
}

/**
 * Hands an address or an absolute path to the program that the system has for it.
 * @param failsWithinMs an opener that still runs after this time has become that program
 * @returns false if it has none
 */
export async function openWithSystem(target: string, failsWithinMs = 3_000): Promise<boolean> {
  const [program, ...args] = openers[process.platform] ?? ['xdg-open']
  const exit = once(spawn(program, [...args, target], { stdio: 'ignore', detached: true }), 'exit')
  const [status] = await Promise.race([exit.catch(() => [1]), delay(failsWithinMs, [0])])
  return status === 0
}
