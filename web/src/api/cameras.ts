import type {
  CameraRules,
  CameraSettingsView,
  CamerasView,
  DetectionPage,
  DetectionView,
  FacesView,
} from '../contract/rest.gen.ts'
import { answered, order, request } from './request.ts'

/** Frigate and its broker may think for a while before they refuse. */
const PATIENCE = 45_000

export interface SeenFilter {
  readonly camera: string | null
  readonly label: string | null
}

/** A server and the account there; a password that is null stays. */
export interface Place {
  readonly address: string
  readonly user: string | null
  readonly password: string | null
  readonly fingerprint: string | null
}

export interface NvrDraft extends Place {
  readonly broker: (Place & { readonly topic: string }) | null
  readonly untried: boolean
}

export const cameras = (): Promise<CamerasView> => request('/api/cameras')

export const seen = (filter: SeenFilter, before: string | null): Promise<DetectionPage> =>
  request('/api/cameras/events', { query: { ...filter, before } })

/** The same with new addresses of its pictures, which are good for minutes. */
export async function seenAgain({ id, camera, label, at }: DetectionView): Promise<DetectionView> {
  // Frigate counts finer than what is told here, so a moment later.
  const { items } = await seen({ camera, label }, new Date(Date.parse(at) + 1_000).toISOString())
  const found = items.find((item) => item.id === id)
  if (!found) {
    throw new Error('Frigate does not keep it any more.')
  }
  return found
}

export const faces = (): Promise<FacesView> => request('/api/cameras/faces')

/** What a camera sees from now on, as fragmented MP4 that never ends. */
export const liveVideo = (path: string, signal: AbortSignal): Promise<Response> => answered(path, { signal })

/** A picture of this server's, for what has no address that a browser may fetch by itself. */
export const picture = async (path: string): Promise<Blob> => (await answered(path, {})).blob()

export const cameraSettings = (): Promise<CameraSettingsView> => request('/api/cameras/settings')

export const setNvr = (nvr: NvrDraft): Promise<void> =>
  order('/api/cameras/settings/nvr', { method: 'PUT', body: nvr, patience: PATIENCE })

export const forgetNvr = (): Promise<void> => order('/api/cameras/settings/nvr', { method: 'DELETE' })

export const setCameraRules = (rules: CameraRules): Promise<void> =>
  order('/api/cameras/settings/rules', { method: 'PUT', body: rules })
