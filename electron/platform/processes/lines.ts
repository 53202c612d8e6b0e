import type { Socket } from 'node:net'

const longestLineBytes = 1024 * 1024

export const sendLine = (socket: Socket, value: unknown): void =>
  void socket.write(`${JSON.stringify(value)}\n`)

/**
 * Reads one line of JSON and leaves the remaining data in the socket.
 * @throws if the socket closes first. This function closes the socket if the line times out, is too long or is not JSON.
 */
export function readLine(socket: Socket, withinMs?: number): Promise<unknown> {
  return new Promise((resolve, reject) => {
    let bytes = Buffer.alloc(0)
    const late = withinMs === undefined ? undefined : setTimeout(() => setImmediate(fail), withinMs)
    let isOver = false
    function finish(): void {
      isOver = true
      clearTimeout(late)
      socket.off('readable', take).off('close', fail)
    }
    function fail(): void {
      if (isOver) return
      finish()
      socket.destroy()
      reject(new Error('The other side does not answer.'))
    }
    function take(): void {
      for (let part = socket.read(); part; part = socket.read()) {
        bytes = Buffer.concat([bytes, part])
        const end = bytes.indexOf('\n')
        if (end >= 0) return void give(end)
        if (bytes.length > longestLineBytes) return void fail()
      }
    }
    function give(end: number): void {
      try {
        resolve(JSON.parse(bytes.toString('utf8', 0, end)))
        finish()
        if (end + 1 < bytes.length) socket.unshift(bytes.subarray(end + 1))
      } catch {
        fail()
      }
    }
    socket.on('readable', take).on('close', fail)
    take()
    if (socket.destroyed) fail()
  })
}

/** Yields each line until the socket closes, or is silent for `withinMs`. */
export async function* linesOf(socket: Socket, withinMs?: number): AsyncGenerator<unknown> {
  for (;;) {
    const line = await readLine(socket, withinMs).catch(() => undefined)
    if (line === undefined) return
    yield line
  }
}
