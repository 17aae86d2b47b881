import type {
  CameraRules,
  CameraSettingsView,
  CamerasView,
  DetectionPage,
  DetectionView,
  FacesView,
} from '../../contract/rest.gen.ts'
import { fetchWithAuth, requestVoid, request } from '../../lib/request.ts'

/** Frigate and its broker may think for a while before they refuse. */
const PATIENCE = 45_000

export interface DetectionFilter {
  readonly camera: string | null
  readonly label: string | null
}

/** A server and the account there; a password that is null stays. */
export interface ServerConnection {
  readonly address: string
  readonly user: string | null
  readonly password: string | null
  readonly fingerprint: string | null
}

export interface NvrDraft extends ServerConnection {
  readonly broker: (ServerConnection & { readonly topic: string }) | null
  readonly untried: boolean
}

export const getCameras = (): Promise<CamerasView> => request('/api/cameras')

export const getDetections = (filter: DetectionFilter, before: string | null): Promise<DetectionPage> =>
  request('/api/cameras/events', { query: { ...filter, before } })

/** The same with new addresses of its pictures, which are good for minutes. */
export async function refreshDetection({ id, camera, label, at }: DetectionView): Promise<DetectionView> {
  // Frigate counts finer than what is told here, so a moment later.
  const { items } = await getDetections({ camera, label }, new Date(Date.parse(at) + 1_000).toISOString())
  const found = items.find((item) => item.id === id)
  if (!found) {
    throw new Error('Frigate does not keep it any more.')
  }
  return found
}

export const getFaces = (): Promise<FacesView> => request('/api/cameras/faces')

/** What a camera sees from now on, as fragmented MP4 that never ends. */
export const openLiveStream = (path: string, signal: AbortSignal): Promise<Response> => fetchWithAuth(path, { signal })

/** A picture of this server's, for what has no address that a browser may fetch by itself. */
export const getImage = async (path: string): Promise<Blob> => (await fetchWithAuth(path, {})).blob()

export const getCameraSettings = (): Promise<CameraSettingsView> => request('/api/cameras/settings')

export const updateNvr = (nvr: NvrDraft): Promise<void> =>
  requestVoid('/api/cameras/settings/nvr', { method: 'PUT', body: nvr, timeoutMs: PATIENCE })

export const deleteNvr = (): Promise<void> => requestVoid('/api/cameras/settings/nvr', { method: 'DELETE' })

export const updateCameraRules = (rules: CameraRules): Promise<void> =>
  requestVoid('/api/cameras/settings/rules', { method: 'PUT', body: rules })
