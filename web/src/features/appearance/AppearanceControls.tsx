import type { ReactNode } from 'react'
import { ACCENT_COLORS, DENSITIES, THEME_MODES, COLOR_SCHEMES, useLayoutStore } from './layoutStore.ts'
import { SegmentedControl } from '../../components/SegmentedControl.tsx'

/** The style, theme, accent and density settings. `hint` describes the selected style. */
export function AppearanceControls({ hint }: { readonly hint?: ReactNode }) {
  const { mode, scheme, density, accent } = useLayoutStore()
  return (
    <>
      <SegmentedControl
        label="Style"
        options={THEME_MODES}
        value={mode}
        onChange={(value) => useLayoutStore.setState({ mode: value })}
      />
      {hint}
      <SegmentedControl
        label="Theme"
        options={COLOR_SCHEMES}
        value={scheme}
        onChange={(value) => useLayoutStore.setState({ scheme: value })}
      />
      <SegmentedControl
        label="Accent"
        options={ACCENT_COLORS}
        value={accent}
        swatches
        onChange={(value) => useLayoutStore.setState({ accent: value })}
      />
      <SegmentedControl
        label="Density"
        options={DENSITIES}
        value={density}
        onChange={(value) => useLayoutStore.setState({ density: value })}
      />
    </>
  )
}
