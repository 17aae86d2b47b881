import { createStore } from '../../lib/createStore.ts'

/** Returns the display's token and removes it from the URL before other code can read it. */
function takeTokenFromUrl(): string | null {
  const token = location.pathname === '/wall' ? location.hash.slice(1) : ''
  if (token === '') {
    return null
  }
  history.replaceState(null, '', '/wall')
  return token
}

interface WallState {
  /** The token of the link that was opened last. */
  readonly token: string | null
  /** The server's reason for rejecting the token. */
  readonly error: string | null
}

export const useWallStore = createStore<WallState>('wall', () => ({ token: takeTokenFromUrl(), error: null }))

// Pasting a link into the open page changes only the fragment and does not reload it.
addEventListener('hashchange', () => {
  const token = takeTokenFromUrl()
  if (token !== null) {
    useWallStore.setState({ token, error: null })
  }
})
