import { createStore } from '../../../lib/createStore.ts'

const STORAGE_KEY = 'jarvis-setup'

/** Moves the one-time token from the URL to session storage, where it survives a reload. */
function readToken(): string {
  const token = location.pathname.startsWith('/setup') ? location.hash.slice(1) : ''
  if (!token) {
    return sessionStorage.getItem(STORAGE_KEY) ?? ''
  }
  history.replaceState(null, '', location.pathname + location.search)
  sessionStorage.setItem(STORAGE_KEY, token)
  return token
}

/** The token of the setup link, or an empty string. */
export const useSetupTokenStore = createStore<{ readonly token: string }>('setupToken', () => ({
  token: readToken(),
}))

// Pasting the link into a tab that already shows the page changes only the fragment.
addEventListener('hashchange', () => useSetupTokenStore.setState({ token: readToken() }))

export function clearSetupToken(): void {
  sessionStorage.removeItem(STORAGE_KEY)
  useSetupTokenStore.setState({ token: '' })
}
