import { Page, type PageProps } from '../../ui/page'

/** A page with stacked panels that scroll under its title. */
export function ScrollingPage({ children, ...page }: PageProps) {
  return (
    <Page {...page}>
      <section
        aria-label={page.title}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
        tabIndex={0}
        className="-mx-4 -mt-1 -mb-4 min-h-0 grow overflow-y-auto px-4 pt-1 pb-4 focus-visible:-outline-offset-2"
      >
        <div className="grid max-w-240 grid-cols-1 gap-3">{children}</div>
      </section>
    </Page>
  )
}
