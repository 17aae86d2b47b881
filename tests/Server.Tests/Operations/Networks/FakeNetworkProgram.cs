using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Networks;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Operations.Networks;

/// <summary>Answers for a node whose kernel has the bridge vmbr1. It restores nothing in the simulator.</summary>
internal sealed class FakeNetworkProgram : INetworkProgram
{
    public List<string> Actions { get; } = [];
    public RootProgramRefusal? Refusal { get; set; }
    public NetworkInspection Inspection { get; set; } = new("before", [], new([], [], []));
    public TimerState State { get; set; }
    public Func<Task>? OnArm { get; set; }
    public int SecondsLeft { get; set; } = 180;
    public IReadOnlyList<int> DetachedGuests { get; set; } = [];

    /// <summary>The number of requests after which SSH fails.</summary>
    public int Answers { get; set; } = int.MaxValue;

    /// <summary>Whether the answer to the confirmation is lost.</summary>
    public bool LosesConfirmation { get; set; }

    public Task<Result<NetworkInspection, RootProgramRefusal>> InspectAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) => Task.FromResult<Result<NetworkInspection, RootProgramRefusal>>(Refusal is null ? Inspection : Refusal);

    public async Task<TimerStatus> SendAsync(
        LiveCluster cluster,
        string node,
        TimerRequest request,
        CancellationToken cancellationToken
    )
    {
        if (Actions.Count >= Answers)
        {
            throw new ShellFailedException("No route to host.");
        }

        Actions.Add(request.Action);
        if (request.Action is "arm" && OnArm is not null)
        {
            await OnArm();
        }

        State = (request.Action, State) switch
        {
            ("arm", _) => TimerState.Armed,
            ("confirm", TimerState.Armed) => TimerState.Confirmed,
            ("revert", TimerState.Armed) => TimerState.Reverted,
            _ => State,
        };
        var staged = State is TimerState.Armed ? "after" : null;
        return request.Action is "confirm" && LosesConfirmation
            ? throw new OutcomeUnknownException("Lost the connection.")
            : new(State, SecondsLeft, staged, [new("vmbr1", true)]) { DetachedGuests = DetachedGuests };
    }
}
