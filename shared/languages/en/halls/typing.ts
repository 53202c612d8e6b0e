/** Typing a hall. */
export const typingText = {}
