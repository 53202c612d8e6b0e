import { useState } from 'react'
import { terminal } from '../../transport'
import { failureSentence } from '../../ui/text/failures'
import { onlineShopText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

/** Opens the shop in the user's browser. `problem` says why that failed. */
export function useOpenShop() {
  const [unopened, setUnopened] = useState<string>()
  const { state, busy, run } = useAction(async () => {
    const inSystemBrowser = navigator.userAgent.includes('Electron')
    const { url, isOpened } = await terminal.onlineShop.open({ inSystemBrowser })
    const tab = inSystemBrowser ? null : window.open(url, '_blank')
    if (tab) tab.opener = null
    setUnopened(isOpened || tab ? undefined : text.openYourself(url))
  })
  return {
    busy,
    open: run,
    problem: state.status === 'failed' ? failureSentence(state.failure).what : unopened,
  }
}
