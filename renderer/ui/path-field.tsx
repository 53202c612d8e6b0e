import { FolderOpen } from 'lucide-react'
import { useRef } from 'react'
import { exampleFolder } from '#shared/base/paths'
import { IconButton } from './button'
import { TextField, type TextFieldProps } from './field'
import { pathText as text } from './text/later'
import { tillSystem } from './text/till-system'

interface PathFieldProps extends Omit<TextFieldProps, 'tool' | 'ref'> {
  kind: 'folder' | 'file'
  /** Called after `onValue` for a path that comes from the picker. */
  onPicked?(path: string): void
}

/** A field for a folder or file on the till's computer, with the system's picker on the desktop. The core parses typed paths. */
export function PathField({ kind, onPicked, ...field }: PathFieldProps) {
  const input = useRef<HTMLInputElement>(null)
  const desktop = window.ticketcd
  const system = tillSystem()
  async function pick() {
    const path = await desktop?.pickPath({ kind, title: field.label, current: field.value })
    input.current?.focus()
    if (path === undefined) return
    field.onValue(path)
    onPicked?.(path)
  }
  return (
    <TextField
      ref={input}
      spellCheck={false}
      placeholder={system && text.example(exampleFolder[system])}
      tool={
        desktop && (
          <IconButton label={text.browse} size="small" onClick={() => void pick()}>
            <FolderOpen size={16} aria-hidden />
          </IconButton>
        )
      }
      {...field}
    />
  )
}
