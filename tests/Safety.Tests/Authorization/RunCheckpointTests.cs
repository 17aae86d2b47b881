using System.Collections.Concurrent;
using System.ComponentModel;

namespace Jarvis.Safety.Tests.Authorization;

/// <summary>A run that stops the server on purpose, and continues in the next process.</summary>
public sealed class RunCheckpointTests : IDisposable
{
    private readonly OwnRebootTools _tools = new();
    private readonly Rig _rig;

    public RunCheckpointTests() => _rig = new(extraTools: [_tools]);

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task The_run_continues_once_with_its_consent_and_has_one_outcome()
    {
        var id = await StartAsync();

        _rig.Reopen();
        Assert.IsType<ToolOutcome.Running>(_rig.Kernel.Invoker.Find(id));
        await _rig.Kernel.ReconcileAsync(Rig.Cancellation);
        var outcome = await _rig.Kernel.Invoker.EndOfAsync(id, Rig.Cancellation);
        _rig.Reopen();
        await _rig.Kernel.ReconcileAsync(Rig.Cancellation);

        Assert.Equal("Completed 2 steps", Assert.IsType<ToolOutcome.Completed>(outcome).Summary!.Headline);
        Assert.Equal(["started", "continued at boot 7 for person:anna, allowed"], _tools.Runs);
        Assert.Single(_rig.Kernel.Audit.Of(id), row => row.Part is AuditPart.Outcome);
    }

    [Fact]
    public async Task C04_the_tool_of_a_resumed_run_is_called_once_with_the_restart_origin()
    {
        var id = await StartAsync();
        Assert.Equal([CallOrigin.Caller], _tools.Origins.Distinct());
        _tools.Origins.Clear();

        _rig.Reopen();
        await _rig.Kernel.ReconcileAsync(Rig.Cancellation);

        Assert.IsType<ToolOutcome.Completed>(await _rig.Kernel.Invoker.EndOfAsync(id, Rig.Cancellation));
        Assert.Equal([CallOrigin.Restart], _tools.Origins);
    }

    [Fact]
    public async Task C04_the_run_counts_as_interrupted_after_a_long_downtime()
    {
        var id = await StartAsync();

        _rig.Kernel.Dispose();
        _rig.Time.Advance(TimeSpan.FromHours(2));
        _rig.Reopen();
        await _rig.Kernel.ReconcileAsync(Rig.Cancellation);

        Assert.IsType<ToolOutcome.Unknown>(_rig.Kernel.Invoker.Find(id));
        Assert.Equal(["started"], _tools.Runs);
    }

    [Fact]
    public async Task H08_the_kill_switch_keeps_the_run_from_continuing()
    {
        var id = await StartAsync();

        _rig.Reopen();
        await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation);
        await _rig.Kernel.ReconcileAsync(Rig.Cancellation);

        Assert.IsType<ToolOutcome.Unknown>(_rig.Kernel.Invoker.Find(id));
        Assert.Equal(["started"], _tools.Runs);
    }

    private async Task<string> StartAsync()
    {
        await _rig.SetKeyword();
        const string Arguments = """{"node":"pve1","include_protected":["guest/100"]}""";
        var approval = await _rig.RequestApproval("reboot_own", Arguments, Rig.Anna, PowerPlanTools.CreateRestTurn());
        _ = _rig.Approve(approval, Rig.Anna, Rig.Keyword);
        return await _tools.Rebooting.Task.WaitAsync(Rig.Cancellation);
    }

    private sealed class OwnRebootTools
    {
        public ConcurrentQueue<string> Runs { get; } = new();

        public ConcurrentQueue<CallOrigin> Origins { get; } = new();

        public TaskCompletionSource<string> Rebooting { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        [Tool(Tier.Orange, Outside = false, CanIncludeProtected = true), Description("Reboots the server's node.")]
        public Planned<string> RebootOwn(
            [Target(Kind.Node, Effect = Effect.Interrupts)] NodeName node,
            CallOrigin origin,
            IReadOnlyList<string>? includeProtected = null
        )
        {
            Origins.Enqueue(origin);
            return new(new() { Summary = $"Reboot {node}." }, (run, cancellationToken) =>
                RebootAsync(node, includeProtected, run, cancellationToken)
            );
        }

        private async Task<string> RebootAsync(
            NodeName node,
            IReadOnlyList<string>? includeProtected,
            ToolRun run,
            CancellationToken cancellationToken
        )
        {
            run.Expect("Completed", "step", ["Update", "Reboot"]);
            if (run.Checkpoint is { } state)
            {
                var refusal = await run.FindRefusalAsync(cancellationToken);
                Runs.Enqueue($"continued at {state} for {run.Caller.Actor}, {refusal ?? "allowed"}");
                run.Record(TargetResult.Done("Reboot"));
                return $"Rebooted {node} with {includeProtected?.Count}.";
            }

            Runs.Enqueue("started");
            run.Record(TargetResult.Done("Update"));
            return await run.SurviveRestartAsync("boot 7", () =>
            {
                Rebooting.SetResult(run.AuditId);
                return new TaskCompletionSource<string>().Task.WaitAsync(cancellationToken);
            });
        }
    }
}
