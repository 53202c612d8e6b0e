import { DoorOpen, PanelTop } from 'lucide-react'
import type { Feature } from '../../declared/feature'
import { useTerminal } from '../../stores/terminal'
import { loadedLater } from '../../ui/loaded-later'
import { toggleOverlay } from '../../ui/overlay'
import { appText } from '../../ui/text'
import { hideBar, useIsBarHidden } from './bar-memory'
import { BarSlot } from './bar-slot'

const useIsDemo = () => useTerminal(({ welcome }) => Boolean(welcome?.demoUsers.length))

export const feature: Feature = {
  parts: [{ slot: 'top', place: 10, needs: 'signed-in', Component: BarSlot }],
  menu: [
    {
      place: 60,
      needs: 'signed-in',
      label: appText.menu.demoBar,
      Icon: PanelTop,
      useIsShown() {
        const isDemo = useIsDemo()
        return useIsBarHidden() && isDemo
      },
      choose: () => hideBar(false),
    },
    {
      place: 61,
      needs: 'cashier',
      label: appText.menu.endDemo,
      Icon: DoorOpen,
      useIsShown: useIsDemo,
      choose: () => toggleOverlay('end-demo'),
    },
  ],
  dialogs: [{ name: 'end-demo', Component: loadedLater('EndDemoDialog', () => import('./end-dialog')) }],
}
