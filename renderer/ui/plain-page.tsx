import type { ReactNode } from 'react'
import { BrandMark } from './brand'

/** One message in the middle of an otherwise empty page. */
export function PlainPage({
  title,
  icon,
  children,
}: {
  title: string
  icon?: ReactNode
  children?: ReactNode
}) {
  return (
    <main className="grid h-full place-content-center justify-items-center gap-3 p-8 text-center">
      <BrandMark size={40} />
      <h1 className="flex items-center gap-2 text-title">
        {icon}
        {title}
      </h1>
      {children}
    </main>
  )
}
