/** Why a typed query failed. */
export const query = {
  tooSlow: (seconds: number) => `It took longer than ${seconds} seconds and was stopped.`,
  notOneSelect: 'Type a single SELECT. Nothing can be changed here.',
}
