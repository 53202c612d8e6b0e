/** pino-roll 4 ships no types. These cover the parts of its README that we use. */
declare module 'pino-roll' {
  import type { SonicBoom } from 'sonic-boom'

  /** Opens `<file>.<number><extension>` and moves to the next number when `size` is reached. */
  export default function roll(options: {
    file: string
    extension: string
    /** A size with a unit: `500b`, `64k`, `5m`. */
    size: string
    limit: { count: number; removeOtherLogFiles: boolean }
    mkdir: boolean
    mode: number
    /** The maximum number of buffered bytes. */
    maxLength: number
  }): Promise<SonicBoom>
}
