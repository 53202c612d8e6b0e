import { trainingId } from '../../transport/training-memory'
import { loadedLater } from '../../ui/loaded-later'

const ExercisePanel = loadedLater(async () => (await import('./exercise-panel')).ExercisePanel)

/** The exercises, if this page is in a training. */
export const Exercises = () => trainingId && <ExercisePanel />
