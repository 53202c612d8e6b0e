import { type ReactNode, useState } from 'react'
import { flushSync } from 'react-dom'
import { classes } from '../../../../ui/classes'
import { TextField, type TextFieldProps } from '../../../../ui/field'
import { Kbd } from '../../../../ui/kbd'
import { format } from '../../../../ui/text'
import { editorText } from '../../../../ui/text/later'
import { carryOut, type EditorCommand } from '../commands'
import type { Editor } from '../use-editor'

/** A key as it is printed on a keyboard. */
export const keyCap = (key: string): string => key.replace('Escape', 'Esc').replace('Shift+', '⇧')

/** The click handler for a command's button. The focus returns to the plan unless the command focuses a field. */
export const pressing = (editor: Editor, command: EditorCommand) => () => {
  editor.mapRef.current?.focus()
  carryOut(editor, command)
}

export function Group({ title, children }: { title?: string; children: ReactNode }) {
  return (
    <section aria-label={title} className="grid grid-cols-1 gap-2 border-line border-t p-3 first:border-t-0">
      {title && <h3 className="font-semibold text-ink-faint text-meta">{title}</h3>}
      {children}
    </section>
  )
}

export const Pair = ({ children }: { children: ReactNode }) => (
  <div className="grid grid-cols-2 items-start gap-2">{children}</div>
)

/** A list of `Line`s that extend into the group's padding. */
export const Lines = ({ children }: { children: ReactNode }) => (
  <div className="-mx-1.5 -my-1 grid grid-cols-1">{children}</div>
)

interface LineProps {
  icon?: ReactNode
  /** Text shown before the shortcut, such as a count. */
  aside?: string | undefined
  keys?: string | undefined
  isOn?: boolean | undefined
  onClick(): void
  children: ReactNode
}

/** A clickable line in the panel. */
export function Line({ icon, aside, keys, isOn, onClick, children }: LineProps) {
  return (
    <button
      type="button"
      aria-pressed={isOn}
      onClick={onClick}
      className="flex min-h-7 any-pointer-coarse:min-h-11 min-w-0 items-center gap-2 rounded-control px-1.5 text-left -outline-offset-2 hover:bg-hover aria-pressed:bg-accent-soft aria-pressed:text-accent"
    >
      {icon}
      <span dir="auto" className="min-w-0 grow truncate text-left">
        {children}
      </span>
      {aside && <span className="figures shrink-0 text-ink-faint text-meta">{aside}</span>}
      {keys && <Kbd>{keyCap(keys)}</Kbd>}
    </button>
  )
}

/** The line for a command, with its shortcut. */
export function CommandLine({
  editor,
  command,
  ...line
}: { editor: Editor; command: EditorCommand } & Omit<LineProps, 'onClick' | 'keys'>) {
  return <Line {...line} keys={command.key} onClick={pressing(editor, command)} />
}

export interface EditFieldProps extends Omit<TextFieldProps, 'onValue' | 'error'> {
  editor: Editor
  /** Returns the validation error for the typed text, if any. */
  problemOf?(typed: string): string | undefined
  onDone(typed: string): void
}

/** A field that commits one edit on Enter or blur. Escape restores the old value. */
export function EditField({ editor, value, problemOf, onDone, ...field }: EditFieldProps) {
  const [typed, setTyped] = useState<string>()
  const error = typed === undefined ? undefined : problemOf?.(typed.trim())
  return (
    <TextField
      autoComplete="off"
      dir="auto"
      readOnly={editor.isReadOnly}
      {...field}
      value={typed ?? value}
      error={error}
      onValue={setTyped}
      onBlur={() => {
        if (error) editor.say(editorText.notices.notTaken(field.label, error))
        else if (typed !== undefined && typed.trim() !== value) onDone(typed.trim())
        setTyped(undefined)
      }}
      onKeyDown={({ key }) => {
        if (key === 'Escape') flushSync(() => setTyped(undefined))
        else if (key === 'Enter' && !error) editor.mapRef.current?.focus()
      }}
    />
  )
}

interface FigureFieldProps extends Omit<EditFieldProps, 'value' | 'onDone' | 'problemOf'> {
  value: number | undefined
  least: number
  most: number
  digits?: number
  onDone(value: number): void
}

/** An `EditField` for a number. It accepts a decimal point or a decimal comma. */
export function FigureField({ value, least, most, digits = 0, onDone, ...field }: FigureFieldProps) {
  const form = digits === 0 ? /^-?\d+$/ : /^-?\d*[.,]?\d+$/
  const read = (typed: string) => (form.test(typed) ? Number(typed.replace(',', '.')) : Number.NaN)
  const isValid = (typed: string) => read(typed) >= least && read(typed) <= most
  return (
    <EditField
      inputMode={digits === 0 && least >= 0 ? 'numeric' : 'text'}
      {...field}
      className={classes('figures text-right', field.className)}
      value={value === undefined ? '' : format.decimal(Number(value.toFixed(digits)) + 0, digits)}
      problemOf={typed => (isValid(typed) ? undefined : editorText.notices.between(least, most))}
      onDone={typed => onDone(read(typed))}
    />
  )
}
