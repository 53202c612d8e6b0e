import { Button } from '../../ui/button'
import { statementText as text } from '../../ui/text/later'
import { usePageKeys } from '../../ui/use-page-keys'

export function PrintButton() {
  usePageKeys({ 'Alt+P': () => window.print() })
  return (
    <Button keys="Alt+P" className="print:hidden" onClick={() => window.print()}>
      {text.print}
    </Button>
  )
}

/** Signature lines, shown only in print. They are kept on the same page as the preceding element. */
export function Signatures({ of }: { of: readonly string[] }) {
  return (
    <div className="hidden break-before-avoid break-inside-avoid grid-cols-2 gap-12 pt-14 print:grid">
      {of.map(who => (
        <p key={who} className="border-ink border-t pt-1 text-meta">
          {who}
        </p>
      ))}
    </div>
  )
}
