import './app/zod-without-code-generation'
import '@fontsource-variable/inter/opsz.css'
import './ui/base.css'
import { createRoot } from 'react-dom/client'
import { applyTheme } from './app/theme'
import { connectBy, startConnection } from './transport'
import { rpcAddress } from './transport/page-key'
import { overWebSocket } from './transport/web-socket'
import { loadLanguage } from './ui/text/language'

const root = document.getElementById('root')
if (!root) throw new Error('phone.html has no #root')

applyTheme()
// The access code for the night is in the URL fragment. Changing the fragment does not reload the page, so reload
// explicitly.
connectBy(overWebSocket(rpcAddress(location.hash.slice(1).toLowerCase())))
window.addEventListener('hashchange', () => location.reload())
startConnection(async () => {})
void loadLanguage()
  .then(() => import('./features/door/station/phone-screen'))
  .then(({ PhoneScreen }) => createRoot(root).render(<PhoneScreen />))
