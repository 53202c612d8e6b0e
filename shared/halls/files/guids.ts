import { strFromU8, strToU8 } from 'fflate'
import { id } from '../../base/ids'

// Available in Node and all browsers, but `shared` is compiled without the types for either.
declare function btoa(bytes: string): string
declare function atob(text: string): string

/** The prefix for a seat id that holds another program's id in base64, because that id has characters that ours do not allow. */
const wrapped = '_.'

/** The seat id for another program's id. @returns undefined if that id is empty or longer than 88 bytes */
export function seatIdFor(guid: string): string | undefined {
  if (!guid) return undefined
  if (id.safeParse(guid).success && !guid.startsWith(wrapped)) return guid
  const base64 = btoa(strFromU8(strToU8(guid), true))
  return id.safeParse(wrapped + base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')).data
}

/** The inverse of `seatIdFor`. */
export function guidOf(seatId: string): string {
  if (!seatId.startsWith(wrapped)) return seatId
  try {
    const base64 = seatId.slice(wrapped.length).replaceAll('-', '+').replaceAll('_', '/')
    return strFromU8(strToU8(atob(base64), true))
  } catch {
    return seatId
  }
}
