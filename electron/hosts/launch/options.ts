import { type ParseArgsConfig, parseArgs } from 'node:util'

export type FlagDefinitions = NonNullable<ParseArgsConfig['options']>

/** Flag values by name, without the dashes. */
export type FlagValues = Readonly<Record<string, string | boolean | undefined>>

/** An invalid command line. The message is for the user. */
export class FlagFailure extends Error {
  override readonly name = 'FlagFailure'
}

/** Whether the argument after a flag is another flag. `-1` counts as a value, so that the flag's own parser can reject it. */
const isFlag = (word: string) => /^-[^\d.]/.test(word)

/** Splits a command line into flags and positional arguments. @throws FlagFailure for an unknown or misused flag */
export function readOptions(
  args: readonly string[],
  options: FlagDefinitions,
): { values: FlagValues; positionals: string[] } {
  const { values, positionals, tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true })
  for (const token of tokens) {
    if (token.kind !== 'option') continue
    const { name, rawName, value, inlineValue, index } = token
    const type = Object.hasOwn(options, name) ? options[name]?.type : undefined
    if (!type) throw new FlagFailure(`Unknown option '${args[index]?.split('=')[0]}'.`)
    if (type === 'boolean' && value !== undefined) throw new FlagFailure(`${rawName} takes no value.`)
    if (type === 'string' && (value === undefined || (!inlineValue && isFlag(value))))
      throw new FlagFailure(`${rawName} needs a value.`)
  }
  // An unset variable in a script would otherwise select the current directory.
  if (values['data-dir'] === '') throw new FlagFailure('--data-dir needs a value.')
  return { values: values as FlagValues, positionals }
}
