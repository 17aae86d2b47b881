import { refreshAfterActions } from '../features/actions/runs/refreshAfterActions.ts'
import { followWaitingRuns, resumeToolRuns } from '../features/actions/runs/runTool.ts'
import { subscribeToChat } from '../features/chat/live.ts'
import { subscribeToHealth } from '../features/clusters/healthLive.ts'
import { subscribeToClusters } from '../features/clusters/live.ts'
import { subscribeToEvents } from '../features/events/live.ts'
import { subscribeToProblems } from '../features/problems/live.ts'
import { subscribeToGate } from '../features/safety/live.ts'
import { subscribeToSpending } from '../features/spending/live.ts'
import { subscribeToTerminals } from '../features/terminal/live.ts'
import { subscribeToVoice } from '../features/voice/live.ts'

/** Starts all live updates. They stop when the session’s signal aborts. */
export function startSubscriptions(
  signal: AbortSignal,
  ensureSession: (unauthorized: boolean) => Promise<boolean>,
): void {
  void subscribeToClusters(signal, ensureSession)
  void subscribeToEvents(signal, ensureSession)
  void subscribeToGate(signal)
  void subscribeToHealth(signal)
  void subscribeToProblems(signal)
  void subscribeToSpending(signal)
  void subscribeToChat(signal, ensureSession)
  subscribeToTerminals(signal, ensureSession)
  subscribeToVoice(signal, ensureSession)
  followWaitingRuns(signal)
  refreshAfterActions(signal)
  void resumeToolRuns()
}
