import { type Feature, later } from '../../declared/feature'
import { appText } from '../../ui/text'
import { useTerminal } from '../../stores/terminal'
import { BarSlot } from './bar-slot'
import { hideBar } from './bar-memory'
import { useIsBarHidden } from './bar-memory'
import { PanelTop } from 'lucide-react'

export const feature: Feature = {
  parts: [{ slot: 'top', place: 10, needs: 'signed-in', Component: BarSlot }],
  menu: [{ place: 60, needs: 'signed-in', label: appText.menu.demonstrationBar, Icon: PanelTop, useIsShown() {
const isDemo = useTerminal(({ welcome }) => Boolean(welcome?.demoUsers.length))
return useIsBarHidden() && isDemo }, choose: () => hideBar(false) }],
}
