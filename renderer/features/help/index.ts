import { CircleHelp } from 'lucide-react'
import type { Feature } from '../../declared/feature'
import { loadedLater } from '../../ui/loaded-later'
import { toggleOverlay } from '../../ui/overlay'
import { appText } from '../../ui/text'

export const feature: Feature = {
  menu: [
    {
      place: 70,
      needs: 'signed-in',
      alsoInTraining: true,
      label: appText.help,
      Icon: CircleHelp,
      choose: () => toggleOverlay('help'),
    },
  ],
  dialogs: [
    {
      name: 'help',
      isForAnybody: true,
      Component: loadedLater('HelpDialog', () => import('./help-dialog')),
    },
  ],
}
