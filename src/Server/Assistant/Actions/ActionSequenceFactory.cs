using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Assistant.Memory;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>Creates the <see cref="ActionSequence"/> of a user's message.</summary>
internal sealed class ActionSequenceFactory(ActionHistoryRecorder actionHistory, ActionWaits waits, TimeProvider time)
{
    public ActionSequence Create(string message, bool singleResponse) =>
        new(
            message,
            singleResponse,
            call => actionHistory.Describe(call.Name, AgentLoop.GetDisplayArguments(call)),
            call => actionHistory.DescribeCompleted(call.Name, AgentLoop.GetDisplayArguments(call)),
            waits,
            time
        );
}
