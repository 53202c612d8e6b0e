import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { useRead } from '../../ui/use-latest'

/** The venue's branding, reloaded whenever any till changes a setting. */
export const useBranding = () =>
  useRead(
    () => terminal.branding.read(),
    useTerminal(state => state.status?.welcomeRevision),
  )
