/** Moving a performance to another plan. */
export const moveText = {}
