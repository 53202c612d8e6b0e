import { useTerminal } from '../../../stores/terminal'
import { trainingId } from '../../../transport/training-memory'

/** Simulated devices are offered only in the demo and in training mode. A real till lists one only if it is already selected. */
export const offersTestDevices = (): boolean =>
  Boolean(trainingId || useTerminal.getState().welcome?.demoUsers.length)
