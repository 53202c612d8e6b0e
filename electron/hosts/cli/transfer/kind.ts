import type { CliCommand, Invocation } from '../command'

/** Something that `import` reads and `export` writes. */
export interface TransferKind {
  import: Pick<CliCommand, 'help' | 'options'> & { run(path: string, invocation: Invocation): Promise<Imported> }
  export: Pick<CliCommand, 'help'> & {
    /** Whether an ID stands before the FILE. */
    takesId: boolean
    run(target: { id: string; path: string }, invocation: Invocation): Promise<TransferOutcome>
  }
}

export interface TransferOutcome {
  /** For people. */
  lines: string[]
  /** For programs: the fields of the last line after `kind`. */
  result: { ok: boolean; [field: string]: unknown }
}

/** `read` counts the things in the file: those that are `rejected`, and those that are or would be `written`. */
export interface Imported extends TransferOutcome {
  result: TransferOutcome['result'] & { read: number; written: number; rejected: number }
}

/** A terminal would carry out the control characters of a file's text. */
export const harmless = (text: string): string => text.replace(/\p{Cc}/gu, '?')
