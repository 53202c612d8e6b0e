import { z } from 'zod'

const coded = z.object({
  /** The message's path in the catalogue's `messages`, such as `backup.empty`. */
  code: z.string(),
  /** The arguments (names, numbers and other messages), in the order that the catalogue expects. */
  data: z.array(z.unknown()),
  /** The English text is included so that logs can print it and pages need no English message catalogue. */
  english: z.string(),
})
export type Coded = z.infer<typeof coded>

/** A user-facing message from the core: either a code with data, or literal text such as a name or an etcd error. */
export const message = z.union([z.string(), coded])
export type Message = string | Coded

/** `Data` with its messages rendered as text. */
export type Worded<Data> = {
  [Field in keyof Data]: Coded extends Data[Field]
    ? unknown extends Data[Field]
      ? unknown
      : string
    : Data[Field]
}
