import { z } from 'zod'

const coded = z.object({
  /** Its place among the catalogue's `messages`, such as `backup.empty`. */
  code: z.string(),
  /** Names, numbers and other messages, in the order in which the catalogue takes them. */
  data: z.array(z.unknown()),
  /** It comes along, so that a page needs no English words for it, and so that a log can print it. */
  english: z.string(),
})
export type Coded = z.infer<typeof coded>

/** What the core says to people: a code with data, or text that stays as it is, such as a name or an error of etcd. */
export const message = z.union([z.string(), coded])
export type Message = string | Coded

/** `Data` with its messages put into words. */
export type Worded<Data> = {
  [Field in keyof Data]: Coded extends Data[Field]
    ? unknown extends Data[Field]
      ? unknown
      : string
    : Data[Field]
}
