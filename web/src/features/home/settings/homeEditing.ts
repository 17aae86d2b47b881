import type { HomeSettings, HomeSetupView } from '../../../contract/rest.gen.ts'
import { refetchQuery, setQueryData } from '../../../lib/api/queryClient.ts'
import type { Versioned } from '../../../lib/api/versions.ts'
import { homeSettingsQuery, updateHomeSettings } from '../api.ts'

export type HomeSetup = Versioned<HomeSetupView>

/** The options of `useSettingsForm` that all smart home forms share. */
export const HOME_EDITING = {
  reload: () => refetchQuery(homeSettingsQuery),
  labels: {
    entities: 'Exposed entities',
    leastTemperature: 'Minimum temperature',
    mostTemperature: 'Maximum temperature',
    domains: 'Allowed service domains',
    presence: '',
    on: 'Track presence',
    people: 'Residents',
  },
}

export const saveHomeSettings = async ({ settings, version }: HomeSetup, change: Partial<HomeSettings>) =>
  setQueryData(homeSettingsQuery, await updateHomeSettings({ ...settings, ...change }, version))

export const savePresence = (setup: HomeSetup, change: Partial<HomeSettings['presence']>) =>
  saveHomeSettings(setup, { presence: { ...setup.settings.presence, ...change } })
