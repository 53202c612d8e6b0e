/**
 * A stand-in for the module `electron`, for machines without Electron's runtime: the built main bundle runs on it under
 * Node. It only records calls; a test triggers events by calling `deeds` over the process's IPC channel.
 */
import { deeds } from './deeds'
import { answerRequests } from './wire'

export { app } from './application'
export { MessageChannelMain } from './message-channel'
export { dialog, ipcMain, Menu, nativeTheme, protocol, safeStorage, screen, session, shell } from './platform'
export { BrowserWindow } from './windows'

answerRequests(deeds)
