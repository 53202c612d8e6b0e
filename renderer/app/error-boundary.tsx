import { Component, type ReactNode } from 'react'
import { Button } from '../ui/button'
import { appText } from '../ui/text'

interface ErrorBoundaryState {
  error: Error | undefined
}

/**
 * Confines a crash to its screen, so that the rest of the page keeps working. Reopening the screen reloads the page,
 * because the screen's script may be missing after an application update. The basket survives the reload.
 */
export class ErrorBoundary extends Component<{ children: ReactNode }, ErrorBoundaryState> {
  override state: ErrorBoundaryState = { error: undefined }

  static getDerivedStateFromError(error: unknown): ErrorBoundaryState {
    return { error: error instanceof Error ? error : new Error(String(error)) }
  }

  override render() {
    const { error } = this.state
    if (!error) return this.props.children
    const { title, body, details, again } = appText.crash
    return (
      <section role="alert" className="grid h-full place-content-center justify-items-start gap-3 p-8">
        <h1 className="text-title">{title}</h1>
        <p className="text-ink-soft">{body}</p>
        <details className="max-w-[80ch] text-ink-soft">
          <summary>{details}</summary>
          <pre className="mt-2 overflow-auto rounded-control bg-sunken p-3 font-mono text-meta">
            {error.stack ?? error.message}
          </pre>
        </details>
        <Button kind="primary" onClick={() => location.reload()}>
          {again}
        </Button>
      </section>
    )
  }
}
