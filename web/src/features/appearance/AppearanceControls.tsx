import type { ReactNode } from 'react'
import { ACCENT_COLORS, DENSITIES, THEME_MODES, COLOR_SCHEMES, useLayoutStore } from './layoutStore.ts'
import { SegmentedControl } from '../../components/SegmentedControl.tsx'

/** How the screen looks; `hint` tells of what the first choice does. */
export function AppearanceControls({ hint }: { readonly hint?: ReactNode }) {
  const { mode, scheme, density, accent } = useLayoutStore()
  return (
    <>
      <SegmentedControl
        label="Look"
        options={THEME_MODES}
        value={mode}
        onChange={(choice) => useLayoutStore.setState({ mode: choice })}
      />
      {hint}
      <SegmentedControl
        label="Theme"
        options={COLOR_SCHEMES}
        value={scheme}
        onChange={(choice) => useLayoutStore.setState({ scheme: choice })}
      />
      <SegmentedControl
        label="Accent"
        options={ACCENT_COLORS}
        value={accent}
        swatches
        onChange={(choice) => useLayoutStore.setState({ accent: choice })}
      />
      <SegmentedControl
        label="Density"
        options={DENSITIES}
        value={density}
        onChange={(choice) => useLayoutStore.setState({ density: choice })}
      />
    </>
  )
}
