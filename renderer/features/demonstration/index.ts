import { PanelTop } from 'lucide-react'
import type { Feature } from '../../declared/feature'
import { useTerminal } from '../../stores/terminal'
import { appText } from '../../ui/text'
import { hideBar, useIsBarHidden } from './bar-memory'
import { BarSlot } from './bar-slot'

export const feature: Feature = {
  parts: [{ slot: 'top', place: 10, needs: 'signed-in', Component: BarSlot }],
  menu: [
    {
      place: 60,
      needs: 'signed-in',
      label: appText.menu.demonstrationBar,
      Icon: PanelTop,
      useIsShown() {
        const isDemo = useTerminal(({ welcome }) => Boolean(welcome?.demoUsers.length))
        return useIsBarHidden() && isDemo
      },
      choose: () => hideBar(false),
    },
  ],
}
