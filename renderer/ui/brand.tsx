import { commonText } from './text'
/** The logo, a ticket with a tick. Decorative, because the name is written beside it. */
export function BrandMark({ size = 24 }: { size?: number }) {
  return (
    <svg width={size} height={size} viewBox="0 0 24 24" aria-hidden="true" className="shrink-0">
      <path
        fill="var(--color-accent-fill)"
        d="M4 4h16a2 2 0 0 1 2 2v3.2a2.8 2.8 0 0 0 0 5.6V18a2 2 0 0 1-2 2H4a2 2 0 0 1-2-2v-3.2a2.8 2.8 0 0 0 0-5.6V6a2 2 0 0 1 2-2z"
      />
      <path
        d="M7.5 12.4l3 3 6-6.8"
        fill="none"
        stroke="var(--color-on-accent)"
        strokeWidth="2.2"
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    </svg>
  )
}

/** The logo and product name, shown at the top of a standalone screen. */
export function Brand() {
  return (
    <p className="flex items-center gap-2.5 text-panel">
      <BrandMark size={28} />
      {commonText.product} <span className="font-normal text-ink-faint">{commonText.productTail}</span>
    </p>
  )
}
