import type { CliCommand, Invocation } from '../command'

/** Something that `import` reads and `export` writes. */
export interface TransferKind {
  import: Pick<CliCommand, 'help' | 'options'> & {
    run(path: string, invocation: Invocation): Promise<Imported>
  }
  export: Pick<CliCommand, 'help'> & {
    /** Whether an ID argument precedes FILE. */
    takesId: boolean
    run(target: { id: string; path: string }, invocation: Invocation): Promise<TransferOutcome>
  }
}

export interface TransferOutcome {
  /** Human-readable output. */
  lines: string[]
  /** Machine-readable output: the fields that follow `kind` in the last line. */
  result: { ok: boolean; [field: string]: unknown }
}

/** `read` counts all items in the file, whether `rejected` or `written`. `written` includes items that would be written. */
export interface Imported extends TransferOutcome {
  result: TransferOutcome['result'] & { read: number; written: number; rejected: number }
}

/** Replaces control characters in text from a file, so that the console does not interpret them. */
export const harmless = (text: string): string => text.replace(/\p{Cc}/gu, '?')
