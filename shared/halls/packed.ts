import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'
import { pieceLength } from './halls'
import type { HallPlan } from './plan'

// Available in Node and all browsers, but `shared` is compiled without the types for either.
declare function btoa(bytes: string): string
declare function atob(text: string): string

/** Compresses a plan into pieces of text. Each piece fits in one message from the page and in one etcd value. */
export function packPlan(plan: HallPlan): string[] {
  const text = btoa(strFromU8(deflateSync(strToU8(JSON.stringify(plan)), { level: 1 }), true))
  const count = Math.ceil(text.length / pieceLength)
  return Array.from({ length: count }, (_, n) => text.slice(n * pieceLength, (n + 1) * pieceLength))
}

/** The inverse of `packPlan`. It does not check the plan's shape. @throws if the pieces are not a packed plan */
export function unpackPlan(pieces: readonly string[]): HallPlan {
  return JSON.parse(strFromU8(inflateSync(strToU8(atob(pieces.join('')), true))))
}
