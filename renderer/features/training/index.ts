import { GraduationCap } from 'lucide-react'
import type { Feature } from '../../declared/feature'
import { testCopy, trainingId } from '../../transport/training-memory'
import { loadedLater } from '../../ui/loaded-later'
import { toggleOverlay } from '../../ui/overlay'
import { appText } from '../../ui/text'

export const feature: Feature = {
  parts: [
    {
      slot: 'counter-list',
      place: 10,
      needs: 'cashier',
      useIsShown: () => Boolean(trainingId) && !testCopy,
      Component: loadedLater('ExercisePanel', () => import('./exercise-panel')),
    },
  ],
  menu: [
    {
      place: 50,
      needs: 'cashier',
      label: appText.menu.training,
      Icon: GraduationCap,
      choose: () => toggleOverlay('training'),
    },
  ],
  dialogs: [
    { name: 'training', Component: loadedLater('TrainingDialog', () => import('./training-dialog')) },
  ],
}
