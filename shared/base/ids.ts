import { v7 } from 'uuid'
import { z } from 'zod'

/** An id that the application generates: events, areas, baskets, orders. At most 120 characters of `[A-Za-z0-9._-]`. */
export const id = z.string().regex(/^[A-Za-z0-9._-]{1,120}$/)

/** A user-chosen name, such as a username: printable text without lone surrogates. It is percent-encoded in keys. */
export const nameId = z
  .string()
  .min(1)
  .max(120)
  .regex(/^[^\p{Cc}\p{Cs}]+$/u)

/** A new id that sorts by creation time (UUID v7). The page generates the ids of orders, baskets and operations. */
export function newId(): string {
  return v7()
}

/** Encodes `text` for use between two colons of a key; `decodeIdPart` is its inverse. */
export function encodeIdPart(text: string): string {
  if (/^[\w.-]*$/.test(text)) return text
  return text.replace(/[^A-Za-z0-9._-]+/gu, run =>
    // encodeURIComponent does not escape these characters, but keys must not contain them.
    encodeURIComponent(run).replace(/[!'()*~]/g, char => `%${char.charCodeAt(0).toString(16).toUpperCase()}`),
  )
}

/** @throws URIError when `part` is not something `encodeIdPart` wrote. */
export function decodeIdPart(part: string): string {
  return part.includes('%') ? decodeURIComponent(part) : part
}
