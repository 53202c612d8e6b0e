import './app/zod-without-code-generation'
import '@fontsource-variable/inter/opsz.css'
import './ui/base.css'
import { applyTheme } from './app/theme'
import { changeMemory } from './transport/training-memory'
import { loadLanguage } from './ui/text/language'

changeMemory(sessionStorage)
applyTheme()
// Screens read their text when their modules load, so load the language first.
void loadLanguage().then(() => import('./start'))
