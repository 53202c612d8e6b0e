import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { constants } from 'node:fs'
import { open } from 'node:fs/promises'
import { isatty } from 'node:tty'
import { cups } from './cups'
import type { Printers } from './model'

export const printers: Printers = {
  ...cups,
  async openPort(path) {
    const port = await open(path, constants.O_WRONLY | constants.O_NOCTTY)
    try {
      // If a shell command writes to an unplugged printer, it leaves an ordinary file at the port's path.
      const found = await port.stat()
      if (!found.isCharacterDevice() && !found.isFIFO()) throw new Error(`${path} is not a printer port`)
      if (isatty(port.fd)) await passBytesUnchanged(port.fd)
    } catch (error) {
      await port.close()
      throw error
    }
    return { write: bytes => port.writeFile(bytes), close: () => port.close() }
  },
}

/** A serial port starts in terminal mode, which adds a carriage return to every line feed, even in image data. */
async function passBytesUnchanged(descriptor: number): Promise<void> {
  const stty = spawn('stty', ['-opost', '-echo'], { stdio: [descriptor, 'ignore', 'ignore'] })
  const [status] = await once(stty, 'exit')
  if (status !== 0) throw new Error('the serial port could not be set up')
}
