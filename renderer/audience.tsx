import './app/zod-without-code-generation'
import '@fontsource-variable/inter/opsz.css'
import './ui/base.css'
import './features/audience/audience.css'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { applyTheme } from './app/theme'
import { AudienceWindow } from './features/audience/frame/audience-window'
import { openWindow } from './features/audience/state/open-window'
import { ignoreStrayClicks } from './ui/stray-click'

ignoreStrayClicks()
applyTheme()
openWindow()

const root = document.getElementById('root')
if (!root) throw new Error('audience.html has no #root')

/** A render error leaves a blank page, and there is no member of staff on hand to reload it. */
function onUncaughtError(error: unknown) {
  reportError(error)
  setTimeout(() => location.reload(), 3_000)
}

createRoot(root, { onUncaughtError }).render(
  <StrictMode>
    <AudienceWindow />
  </StrictMode>,
)
