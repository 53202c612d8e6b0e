import { FileText } from 'lucide-react'
import { useRef } from 'react'
import { IconButton } from '../../../ui/button'
import { accessText } from '../../../ui/text/later'
import { TextArea } from '../../../ui/text-area'

const text = accessText.form

/** A certificate or a key: pasted, or read from a file that the user picks. */
export function PemField({
  label,
  value,
  onValue,
}: {
  label: string
  value: string
  onValue(pem: string): void
}) {
  const chooser = useRef<HTMLInputElement>(null)
  return (
    <div className="relative">
      <TextArea label={label} value={value} onValue={onValue} rows={2} className="font-mono text-meta" />
      <div className="absolute -top-1.5 right-0">
        <IconButton label={`${text.choose}: ${label}`} size="small" onClick={() => chooser.current?.click()}>
          <FileText size={14} aria-hidden />
        </IconButton>
      </div>
      <input
        ref={chooser}
        type="file"
        aria-label={label}
        tabIndex={-1}
        className="hidden"
        onChange={async ({ target }) => {
          const [file] = target.files ?? []
          if (file) onValue(await file.text())
          // Reset the input, so that the same file can be chosen again after it changes.
          target.value = ''
        }}
      />
    </div>
  )
}
