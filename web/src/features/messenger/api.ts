import type {
  MessengerAccountView,
  MessengerLinkCode,
  MessengerLinkView,
  MessengerSettingsRequest,
  MessengerSettingsView,
} from '../../contract/rest.gen.ts'
import { api, confirmingApi } from '../../lib/api/request.ts'
import type { Version, Versioned } from '../../lib/api/versions.ts'

/** The first part of every query key of this feature. */
export const MESSENGER_KEY = 'messenger'

/** Turning the chat on waits for Telegram. */
const SAVE_TIMEOUT_MS = 30_000

export const getSettings = (): Promise<Versioned<MessengerSettingsView>> =>
  api.getVersioned('/api/messenger/settings')

export const saveSettings = (
  body: MessengerSettingsRequest,
  version: Version,
): Promise<Versioned<MessengerSettingsView>> =>
  confirmingApi('change the Telegram settings').putVersioned('/api/messenger/settings', {
    body,
    version,
    timeoutMs: SAVE_TIMEOUT_MS,
  })

export const getLinks = (): Promise<readonly MessengerLinkView[]> => api.get('/api/messenger/links')

export const unlinkUser = (name: string) => api.delete('/api/messenger/links/{name}', { path: { name } })

export const getOwnLink = (): Promise<MessengerAccountView> => api.get('/api/messenger/link')

export const createLinkCode = (): Promise<MessengerLinkCode> =>
  confirmingApi('link Telegram').post('/api/messenger/link/code')

export const unlinkOwnAccount = () => api.delete('/api/messenger/link')
