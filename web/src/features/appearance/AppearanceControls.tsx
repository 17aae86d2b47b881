import type { ReactNode } from 'react'
import { SegmentedControl } from '../../components/forms/SegmentedControl.tsx'
import { ACCENT_COLORS, COLOR_SCHEMES, DENSITIES, THEME_MODES, useLayoutStore } from './layoutStore.ts'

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
