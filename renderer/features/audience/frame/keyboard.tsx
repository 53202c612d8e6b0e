import { ArrowBigUp, ChevronDown, CornerDownLeft, Delete } from 'lucide-react'
import { useEffect, useState } from 'react'
import { Key } from '../parts/controls'
import { text } from '../words'

const signs = ['!?#$%&*+=/\\^', `'"(),:;<>[]~`, 'áàâäçéèêëíîï', 'ñóôöøúüß{}|`']

/** The focused field, if it needs the on-screen keyboard. */
function useField(): HTMLInputElement | undefined {
  const [field, setField] = useState<HTMLInputElement>()
  useEffect(() => {
    const ending = new AbortController()
    const look = () =>
      setField(document.querySelector<HTMLInputElement>('[data-screen-keys]:focus') ?? undefined)
    // Show or hide the keyboard only after a touch ends, otherwise the layout would shift under the user's finger.
    for (const type of ['click', 'keyup']) window.addEventListener(type, look, ending)
    window.addEventListener('focusin', ({ target }) => target instanceof HTMLHeadingElement && look(), ending)
    return () => ending.abort()
  }, [])
  useEffect(() => void field?.scrollIntoView({ block: 'nearest' }), [field])
  return field
}

/** Moves to the form's next field, or submits the form from the last one. */
function enter(field: HTMLInputElement) {
  const fields = [...(field.form?.querySelectorAll<HTMLElement>('[data-screen-keys]') ?? [])]
  const next = fields[fields.indexOf(field) + 1]
  field.blur()
  if (next) next.focus()
  else field.form?.requestSubmit()
}

/** An on-screen keyboard for kiosks without a physical one. It does not take the focus away from the field. */
export function Keyboard() {
  const field = useField()
  return field && <Keys key={field.id} field={field} />
}

function Keys({ field }: { field: HTMLInputElement }) {
  const [layer, setLayer] = useState<'letters' | 'signs'>('letters')
  const [isShifted, setShifted] = useState(false)
  const say = text.keyboard
  const rows = layer === 'signs' ? signs : ['1234567890', ...say.rows]
  // `execCommand` inserts at the caret, respects the field's maximum length, and fires input events.
  const type = (letter: string) => {
    document.execCommand('insertText', false, letter)
    setShifted(false)
  }
  const shown = (letter: string) => (isShifted && letter !== 'ß' ? letter.toUpperCase() : letter)
  const key = { tabIndex: -1, className: 'max-w-18 flex-1' }
  const wide = { tabIndex: -1, className: 'w-18' }
  return (
    <section
      aria-label={say.title}
      onMouseDown={event => event.preventDefault()}
      className="grid gap-1 border-line-strong border-t bg-hover p-1.5 *:flex *:justify-center *:gap-1"
    >
      {rows.map(row => (
        <div key={row}>
          {[...row].map(letter => (
            <Key key={letter} {...key} onClick={() => type(shown(letter))}>
              {shown(letter)}
            </Key>
          ))}
        </div>
      ))}
      <div>
        <Key
          {...wide}
          icon={ArrowBigUp}
          aria-label={say.shift}
          aria-pressed={isShifted}
          onClick={() => setShifted(!isShifted)}
        />
        <Key
          {...wide}
          aria-label={say.signs}
          aria-pressed={layer === 'signs'}
          onClick={() => setLayer(layer === 'signs' ? 'letters' : 'signs')}
        >
          é?#
        </Key>
        <Key tabIndex={-1} className="max-w-80 grow" onClick={() => type(' ')}>
          {say.space}
        </Key>
        <Key {...wide} icon={Delete} aria-label={say.delete} onClick={() => document.execCommand('delete')} />
        <Key
          {...wide}
          kind="primary"
          icon={CornerDownLeft}
          aria-label={say.enter}
          onClick={() => enter(field)}
        />
        <Key {...wide} icon={ChevronDown} aria-label={say.hide} onClick={() => field.blur()} />
      </div>
    </section>
  )
}
