import type { Coded, Message } from '../base/message'
import { messages } from './en/messages'
import { isCoded, type TextTemplate, textOf } from './wording'

/** Wherever the catalogue takes a string, the core may pass a nested message. */
type MessageArguments<Data> = { [At in keyof Data]: string extends Data[At] ? Message : Data[At] }

type Makers<Group> = {
  [Name in keyof Group]: Group[Name] extends (...data: infer Data) => string
    ? (...data: MessageArguments<Data>) => Coded
    : () => Coded
}

export const englishOf = (message: Message): string =>
  typeof message === 'string' ? message : message.english

const plain = (value: unknown) => (isCoded(value) ? value.english : value)

/** A refusal's data, with any messages translated into English. */
export const allInEnglish = (data: object): object =>
  Object.fromEntries(Object.entries(data).map(([field, value]) => [field, plain(value)]))

const makersOf = (group: string, all: Record<string, TextTemplate>) =>
  Object.fromEntries(
    Object.entries(all).map(([name, words]) => [
      name,
      (...data: unknown[]): Coded => ({
        code: `${group}.${name}`,
        data,
        english: textOf(words, data.map(plain)),
      }),
    ]),
  )

/** Message constructors for the English catalogue, such as `coded.backup.empty(path)`. */
export const coded = Object.fromEntries(
  Object.entries(messages).map(([group, all]) => [group, makersOf(group, all)]),
) as { [Group in keyof typeof messages]: Makers<(typeof messages)[Group]> }

/** A user-facing error. Its `message` is in English, for logs and commands, and `messageIn` returns its code. */
export class MessageError extends Error {
  readonly #said: Message

  constructor(said: Message, options?: ErrorOptions) {
    super(englishOf(said), options)
    this.#said = said
  }

  get said(): Message {
    return this.#said
  }
}

/** The message of any thrown value, with its code if it has one. */
export function messageIn(error: unknown): Message {
  if (error instanceof MessageError) return error.said
  return error instanceof Error ? error.message : String(error)
}
