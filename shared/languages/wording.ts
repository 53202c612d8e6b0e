import type { Coded, Message } from '../base/message'

/** A string, or a function that builds one from data. */
export type TextTemplate = string | ((...data: never[]) => string)

export const isCoded = (value: unknown): value is Coded => typeof Object(value).english === 'string'

export const textOf = (words: TextTemplate, data: readonly unknown[]): string =>
  typeof words === 'string' ? words : words(...(data as never[]))

/** A message in the language of `catalogue`. Falls back to English if there is no catalogue or it lacks the code. */
export function wordedIn(
  catalogue: { messages?: Record<string, Record<string, TextTemplate>> } | undefined,
  message: Message,
): string {
  if (typeof message === 'string') return message
  const [group = '', name = ''] = message.code.split('.')
  const words = catalogue?.messages?.[group]?.[name]
  if (!words) return message.english
  return textOf(
    words,
    message.data.map(one => (isCoded(one) ? wordedIn(catalogue, one) : one)),
  )
}
