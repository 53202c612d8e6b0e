import type { IncomingMessage } from 'node:http'

const longestBytes = 10_000

/** @returns the parsed JSON body, or undefined if the body is not JSON or is too long */
export async function bodyOf(message: IncomingMessage): Promise<unknown> {
  let text = ''
  for await (const part of message.setEncoding('utf8')) {
    text += part
    if (text.length > longestBytes) return undefined
  }
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
