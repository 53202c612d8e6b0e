/** Why a typed query failed. */
export const query = {
  tooSlow: (seconds: number) => `The query took longer than ${seconds} seconds and was stopped.`,
  notOneSelect: 'Enter a single SELECT statement. You cannot change data here.',
}
