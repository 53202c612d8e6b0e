import { closeSync, constants, openSync, readSync } from 'node:fs'
import { koffi } from '../../platform/os/windows/native'

/** A Linux pseudo-terminal, which processes written data the same way as a serial port. */
export function openSerialPort() {
  const libc = koffi().load('libc.so.6')
  const cable = openSync('/dev/ptmx', constants.O_RDWR | constants.O_NOCTTY | constants.O_NONBLOCK)
  libc.func('int unlockpt(int)')(cable)
  const path: string = libc.func('str ptsname(int)')(cable)
  // Keep the port open, because reads from the other end fail while it is closed.
  const port = openSync(path, constants.O_RDWR | constants.O_NOCTTY)
  let received = Buffer.of()
  const chunk = Buffer.alloc(65_536)
  const reading = setInterval(() => {
    try {
      received = Buffer.concat([received, chunk.subarray(0, readSync(cable, chunk))])
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error
    }
  }, 10)
  return {
    path,
    received: () => received,
    [Symbol.dispose]() {
      clearInterval(reading)
      for (const descriptor of [port, cable]) closeSync(descriptor)
    },
  }
}
