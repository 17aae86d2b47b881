import type {
  CameraRules,
  CameraSettingsView,
  CamerasView,
  DetectionPage,
  DetectionView,
  FacesView,
  IntegrationTestResult,
} from '../../contract/rest.gen.ts'
import { api, fetchMedia } from '../../lib/api/request.ts'
import type { Version, Versioned } from '../../lib/api/versions.ts'

/** Testing Frigate and its broker can take a while. */
const CONNECT_TIMEOUT_MS = 45_000

export interface DetectionFilter {
  readonly camera: string | null
  readonly label: string | null
}

/** A null password keeps the stored one. */
export interface ServerConnection {
  readonly address: string
  readonly user: string | null
  readonly password: string | null
  readonly fingerprint: string | null
}

export interface NvrDraft extends ServerConnection {
  readonly broker: (ServerConnection & { readonly topic: string }) | null
  readonly skipTest: boolean
}

export const getCameras = (): Promise<CamerasView> => api.get('/api/cameras')

export const getDetections = (filter: DetectionFilter, before: string | null): Promise<DetectionPage> =>
  api.get('/api/cameras/events', { query: { ...filter, before } })

/** Loads a detection again, because its signed image URLs expire after a few minutes. */
export async function refreshDetection({ id, camera, label, at }: DetectionView): Promise<DetectionView> {
  // Frigate timestamps are more precise than `at`, so search from one second later.
  const { items } = await getDetections({ camera, label }, new Date(Date.parse(at) + 1_000).toISOString())
  const found = items.find((item) => item.id === id)
  if (!found) {
    throw new Error('Frigate no longer has this event.')
  }
  return found
}

export const getFaces = (): Promise<FacesView> => api.get('/api/cameras/faces')

/** Opens an endless fragmented MP4 stream. */
export const openLiveStream = (path: string, signal: AbortSignal): Promise<Response> =>
  fetchMedia(path, signal)

/** Loads an image that has no signed URL. */
export const getImage = async (path: string): Promise<Blob> => (await fetchMedia(path)).blob()

/** The result has the version of the rules. The connection has its own. */
export const cameraSettingsQuery = {
  queryKey: ['cameraSettings'],
  queryFn: (): Promise<Versioned<CameraSettingsView>> => api.getVersioned('/api/cameras/settings'),
}

export const updateNvr = (nvr: NvrDraft, version: Version): Promise<void> =>
  api.put('/api/cameras/settings/nvr', { body: nvr, version, timeoutMs: CONNECT_TIMEOUT_MS })

export const testNvr = (): Promise<IntegrationTestResult> =>
  api.post('/api/cameras/settings/nvr/test', { timeoutMs: CONNECT_TIMEOUT_MS })

export const deleteNvr = (version: Version): Promise<void> =>
  api.delete('/api/cameras/settings/nvr', { version })

export const updateCameraRules = (rules: CameraRules, version: Version): Promise<void> =>
  api.put('/api/cameras/settings/rules', { body: rules, version })
