// A UPS, the shutdown order and an armed power plan.
import { api, get, runApproved } from './api.mjs'
import { until } from './clock.mjs'
import { NUT_PORT } from './settings.mjs'

export const POWER_PLAN_FIELDS = 'plan. mode settings includeProtected createdBy approvedBy createdAt'

export async function armPowerPlan(cluster) {
  const { key } = await api('POST', '/api/ups', {
    host: '127.0.0.1',
    port: NUT_PORT,
    name: 'Rack UPS',
    cluster,
  })
  await until('the UPS', async () => (await get('/api/ups')).items.some((ups) => ups.key === key))
  await api('PUT', `/api/power/order?cluster=${cluster}`, {
    stages: [[104], [102, 103]],
    timeoutSeconds: 900,
    jarvisOutside: true,
  })
  const settings = { ups: key, early_guests: [104], shutdown_charge_percent: 45, start_charge_percent: 70 }
  await runApproved('set_power_plan', { cluster, settings })
  await api('PATCH', `/api/power/plan?cluster=${cluster}`, { mode: 'armed' })
}
