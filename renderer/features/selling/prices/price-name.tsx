import { ChevronDown } from 'lucide-react'

/** The style of the button that shows a seat's price type. */
export const priceLook =
  'inline-flex h-7 max-w-28 items-center gap-0.5 rounded-control border border-line-strong pr-1 pl-1.5 text-meta hover:bg-hover'

export function PriceName({ name }: { name: string }) {
  return (
    <>
      <span className="truncate">{name}</span>
      <ChevronDown size={13} aria-hidden className="shrink-0 text-ink-faint" />
    </>
  )
}
