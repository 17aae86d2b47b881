import { create } from 'zustand'
import { persist } from 'zustand/middleware'

export const MAP_VIEWS = ['Guests', 'Heat map', 'Globe'] as const

interface MapViewState {
  readonly view: (typeof MAP_VIEWS)[number]
}

const parseStored = (stored: unknown): MapViewState => ({
  view: MAP_VIEWS.find((view) => view === (stored as Partial<MapViewState> | undefined)?.view) ?? 'Guests',
})

/** The view of the overview's map, which the browser remembers. */
export const useMapViewStore = create<MapViewState>()(
  persist(() => parseStored(undefined), { name: 'jarvis-map-view', merge: parseStored }),
)
