import { ArrowLeft } from 'lucide-react'
import type { ReactNode } from 'react'
import { useLocation } from 'wouter'
import { Button } from '../../ui/button'
import { customersText } from '../../ui/text/later'
import { usePageKeys } from '../../ui/use-page-keys'

interface SubPageProps {
  title: string
  /** The path that Esc navigates to. */
  backTo: string
  /** Disables Esc to prevent data loss. The back button still works. */
  isHeld?: boolean
  actions?: ReactNode
  children: ReactNode
}

/** A subpage of the list. Only its children are printed. */
export function SubPage({ title, backTo, isHeld = false, actions, children }: SubPageProps) {
  const [, navigate] = useLocation()
  const back = () => navigate(backTo)
  usePageKeys({ Escape: !isHeld && back })
  return (
    <div className="flex min-h-0 flex-col print:block">
      <header className="flex h-14 shrink-0 items-center gap-2 px-4 print:hidden">
        <Button
          kind="quiet"
          icon={<ArrowLeft size={16} aria-hidden />}
          keys={isHeld ? undefined : 'Esc'}
          onClick={back}
        >
          {customersText.back}
        </Button>
        <h1 className="min-w-0 grow select-text truncate text-title">
          <bdi>{title}</bdi>
        </h1>
        {actions}
      </header>
      <div className="grid min-h-0 grid-cols-1 content-start gap-3 overflow-y-auto px-4 pb-4 print:block print:overflow-visible print:p-0">
        {children}
      </div>
    </div>
  )
}
