/** Identifies one layout of a hall. */
export interface LayoutId {
  hallId: string
  layoutId: string
}

export const hallsPath = '/manage/halls'
export const layoutPath = ({ hallId, layoutId }: LayoutId) => `${hallsPath}/${hallId}/${layoutId}`
export const movePath = ({ hallId, layoutId }: LayoutId) => `${hallsPath}/move/to/${hallId}/${layoutId}`
export const newEventPath = ({ hallId, layoutId }: LayoutId) => `/manage/events/new/${hallId}/${layoutId}`
