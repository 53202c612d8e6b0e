import { CalendarDays } from 'lucide-react'
import { useRef, useState } from 'react'
import { classes } from './classes'
import { TextField, type TextFieldProps } from './field'
import { commonText } from './text'

export interface TypedDayProps extends TextFieldProps {
  /** The formatted value, shown while the user is not typing. */
  written: string
  /**
   * Parses the text. Returns undefined for invalid text, which is then passed on as typed.
   * @param before the value before typing began, so that partly typed text does not affect the result
   */
  read(typed: string, before: string): string | undefined
  /** The value's date, such as `2026-11-20`. The calendar opens on this date. */
  day: string
  least?: string | undefined
  most?: string | undefined
}

/** A date field. The user can type a date in any everyday format or pick one from a calendar. */
export function TypedDay({ written, read, day, least, most, ...field }: TypedDayProps) {
  const { onValue, onBlur } = field
  const [typed, setTyped] = useState<string>()
  const before = useRef('')
  const calendar = useRef<HTMLInputElement>(null)
  return (
    <TextField
      {...field}
      value={typed ?? written}
      // A busy computer may deliver a typed date in one burst, like a scan.
      data-keeps-fast-keys
      autoComplete="off"
      spellCheck={false}
      onValue={text => {
        if (typed === undefined) before.current = field.value
        setTyped(text)
        onValue(text.trim() === '' ? '' : (read(text, before.current) ?? text))
      }}
      onBlur={event => {
        setTyped(undefined)
        onBlur?.(event)
      }}
      tool={
        <>
          <button
            type="button"
            aria-label={commonText.calendar}
            disabled={field.disabled}
            className={classes(
              'grid place-content-center rounded-control text-ink-soft hover:bg-hover',
              field.size === 'touch' ? 'size-11' : 'size-7',
            )}
            onClick={() => calendar.current?.showPicker()}
          >
            <CalendarDays size={16} aria-hidden />
          </button>
          <input
            ref={calendar}
            type="date"
            aria-hidden
            tabIndex={-1}
            value={day}
            min={least}
            max={most}
            onChange={({ target }) => {
              const chosen = target.value && read(target.value, field.value)
              if (chosen) onValue(chosen)
            }}
            className="pointer-events-none absolute right-0 bottom-0 size-0 opacity-0"
          />
        </>
      }
    />
  )
}
