// The redirect target of single sign-on. It hands the provider's response to the dashboard (src/lib/auth/sso.ts).
const query = new URLSearchParams(location.search)
const response = Object.fromEntries(['state', 'code', 'iss', 'error'].map((name) => [name, query.get(name)]))
history.replaceState(null, '', location.pathname)

const signIn = JSON.parse(sessionStorage.getItem('jarvis.sso.request') ?? 'null')
sessionStorage.removeItem('jarvis.sso.request')
if (signIn && signIn.state === response.state) {
  sessionStorage.setItem('jarvis.sso.response', JSON.stringify({ response, receivedAt: Date.now() }))
  location.replace(location.origin + signIn.returnTo)
} else {
  // A popup has no opener, because of the Cross-Origin-Opener-Policy header.
  new BroadcastChannel('jarvis-sso').postMessage(response)
  window.close()
}
