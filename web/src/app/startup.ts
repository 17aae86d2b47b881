// Runs before React has loaded, so that the session request does not wait for the UI.
import '../theme/index.css'
import '../components/components.css'
import './app.css'
// Removes the one-time setup token from the URL before the router reads it.
import './pages/setup/setupTokenStore.ts'
import { initTheme } from '../features/appearance/theme.ts'
import { initSession } from '../features/auth/session.ts'
import { onClusterRemoved } from '../lib/clusterRemoval.ts'
import { watchForNewVersion } from '../lib/version/versionLive.ts'
import { clearClusterData, resetStores } from './resetStores.ts'

initTheme()
watchForNewVersion()
onClusterRemoved(clearClusterData)
void initSession({ resetStores, loadSubscriptions: () => import('./subscriptions.ts') })
