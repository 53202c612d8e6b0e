import type { ReactNode } from 'react'
import { Footer } from './footer'

/** A screen that scrolls. One that `needsRoom` has no footer. */
export const Sheet = ({ children, needsRoom }: { children: ReactNode; needsRoom?: boolean }) => (
  <div className="relative flex min-h-0 min-w-0 grow flex-col gap-4 overflow-y-auto p-3 sm:p-5">
    {children}
    {!needsRoom && <Footer />}
  </div>
)
