import { UnreadableFile } from './unreadable'

// Available in Node and all browsers, but `shared` is compiled without the types for either.
declare const TextDecoder: new (
  encoding: string,
  options?: { fatal: boolean },
) => { decode(bytes: Uint8Array, options?: { stream: boolean }): string }

/** Decodes UTF-8, UTF-16 with or without a byte order mark, and Windows-1252. @throws UnreadableFile if the file is not text */
export function textOf(bytes: Uint8Array): string {
  const text = decoded(bytes)
  if (text.slice(0, 4_000).split('\0').length > 2) throw new UnreadableFile('no-plan')
  // Old DOS programs end a file with Ctrl+Z.
  return text.replace(/^\uFEFF+/, '').replace('\x1a', '')
}

function decoded(bytes: Uint8Array): string {
  const [first, second] = bytes
  if ((first === 0xff && second === 0xfe) || (first && second === 0))
    return new TextDecoder('utf-16le').decode(bytes)
  if ((first === 0xfe && second === 0xff) || (first === 0 && second))
    return new TextDecoder('utf-16be').decode(bytes)
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    // Without `stream`, some Node releases decode Windows-1252 as Latin-1, which lacks € and –.
    return new TextDecoder('windows-1252').decode(bytes, { stream: true })
  }
}
