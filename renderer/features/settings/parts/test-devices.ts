import { useTerminal } from '../../../stores/terminal'
import { trainingId } from '../../../transport/training-memory'

/** Only the demo and a training offer devices that pretend. A real till shows one only while it is chosen. */
export const offersTestDevices = (): boolean =>
  Boolean(trainingId || useTerminal.getState().welcome?.demoUsers.length)
