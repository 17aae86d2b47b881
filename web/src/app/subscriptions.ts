import { resumeToolRuns } from '../features/actions/runTool.ts'
import { subscribeToChat } from '../features/chat/live.ts'
import { subscribeToClusters } from '../features/clusters/live.ts'
import { subscribeToEvents } from '../features/activity/events/live.ts'
import { subscribeToGate } from '../features/approvals/live.ts'
import { subscribeToHealth } from '../features/clusters/healthLive.ts'
import { subscribeToSpending } from '../features/spending/live.ts'
import { subscribeToTerminals } from '../features/terminal/live.ts'
import { subscribeToVoice } from '../features/voice/live.ts'

/** Everything that the server tells by itself, for as long as the session lasts. */
export function startSubscriptions(signal: AbortSignal, ready: (refused: boolean) => Promise<boolean>): void {
  void subscribeToClusters(signal, ready)
  void subscribeToEvents(signal, ready)
  void subscribeToGate(signal)
  void subscribeToHealth(signal)
  void subscribeToSpending(signal)
  void subscribeToChat(signal, ready)
  subscribeToTerminals(signal, ready)
  subscribeToVoice(signal, ready)
  void resumeToolRuns()
}
