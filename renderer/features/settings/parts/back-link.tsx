import { ArrowLeft } from 'lucide-react'
import { Link } from 'wouter'

/** The back arrow before a page's title. `label` names its destination. */
export function BackLink({ href, label }: { href: string; label: string }) {
  return (
    <Link
      href={href}
      aria-label={label}
      title={label}
      className="-ml-1.5 grid size-8 shrink-0 place-items-center rounded-control text-ink-soft hover:bg-hover hover:text-ink print:hidden"
    >
      <ArrowLeft size={16} aria-hidden />
    </Link>
  )
}
