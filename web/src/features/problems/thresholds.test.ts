import { expect, it } from 'vitest'
import type { MonitorSettings } from '../../contract/rest.gen.ts'
import { IGNORED } from './file-systems/useFileSystemThreshold.ts'
import {
  applyThresholdChange,
  formatMeasureName,
  getBaseMeasure,
  getFileSystemMeasure,
} from './thresholds.ts'

it.each(['/', '/srv/my data', 'C:\\'])(
  'stores the thresholds of %s under the guest disk measure',
  (mountPoint) => {
    const measure = getFileSystemMeasure(mountPoint)

    expect(measure).toBe(`guest-disk:${mountPoint}`)
    expect(getBaseMeasure(measure)).toBe('guest-disk')
    expect(formatMeasureName(measure)).toBe(`File system ${mountPoint}`)
  },
)

it('does not take the forecast of a guest disk for a file system', () => {
  expect(getBaseMeasure('guest-disk-days-left')).toBe('guest-disk-days-left')
})

it('changes one file system and keeps the other thresholds of its guest', () => {
  const target = 'lab guest/102'
  const others = { 'guest-disk:/': { ...IGNORED, ignored: false, warning: 80 } }
  const settings: MonitorSettings = { limits: {}, targets: { [target]: others } }
  const change = { target, measure: getFileSystemMeasure('/data') }

  const changed = applyThresholdChange(settings, { ...change, threshold: IGNORED })

  expect(changed.targets).toEqual({ [target]: { ...others, 'guest-disk:/data': IGNORED } })
  expect(applyThresholdChange(changed, { ...change, threshold: null })).toEqual(settings)
})
