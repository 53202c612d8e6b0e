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
