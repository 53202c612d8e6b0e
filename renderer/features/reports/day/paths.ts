import type { ShiftMark } from '#shared/domain/shift-mark'

export const drawerPath = '/drawer'
export const closedShiftPath = ({ day, number, drawer }: ShiftMark) =>
  `/drawer/closed/${day}/${number}/${drawer}`
