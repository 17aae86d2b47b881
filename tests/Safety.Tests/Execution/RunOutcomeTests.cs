using System.ComponentModel;
using System.Text;

namespace Jarvis.Safety.Tests.Execution;

/// <summary>The possible outcomes of a run, and how they are recorded and reported.</summary>
public sealed class RunOutcomeTests : IDisposable
{
    private const string Guest = """{"guest":101}""";
    private static readonly Caller ConfirmedOperator = Rig.Otto with { Confirmed = true };
    private readonly Rig _rig = new();
    private readonly OutcomeTools _tools = new();
    private readonly SafetyKernel _kernel;

    public RunOutcomeTests() => _kernel = CreateKernel(_rig.Cluster.Host);

    public void Dispose()
    {
        _kernel.Dispose();
        _rig.Dispose();
    }

    private SafetyKernel CreateKernel(HostDelegates host, string folder = "ends") =>
        new(ToolCatalogue.Of(_tools), host, _rig.Options, Path.Combine(_rig.Folder, folder), _rig.Time);

    private Task<ToolOutcome> Invoke(
        string tool,
        Caller? caller = null,
        Turn? turn = null,
        SafetyKernel? kernel = null,
        CancellationToken? stop = null
    ) =>
        (kernel ?? _kernel).Invoker.InvokeAsync(
            tool,
            Encoding.UTF8.GetBytes(Guest),
            caller ?? ConfirmedOperator,
            turn ?? _rig.Turn,
            stop ?? Rig.Cancellation
        );

    /// <summary>Tools that produce every kind of outcome.</summary>
    public sealed class OutcomeTools
    {
        public TaskCompletionSource Entered { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool? Cancelled { get; private set; }

        [
            Tool(Tier.Red, Outside = false, TimeoutSeconds = 30),
            Description("Runs until it is stopped, and records whether it was cancelled.")
        ]
        public async Task GoOnAsync(
            [Target(Kind.Guest)] GuestRef guest,
            ToolRun run,
            CancellationToken cancellationToken
        )
        {
            run.Started($"UPID:pve1:{guest.Id}\n");
            run.Progress("so far");
            await WaitAsync(run, cancellationToken);
        }

        [Tool(Tier.Green, TimeoutSeconds = 30), Description("Reads until it is stopped.")]
        public Task ReadOnAsync([Target(Kind.Guest)] GuestRef guest, ToolRun run, CancellationToken cancellationToken)
        {
            run.Started($"UPID:pve1:{guest.Id}");
            return WaitAsync(run, cancellationToken);
        }

        [Tool(Tier.Green, Outside = false), Description("Reads and loses the answer.")]
        public string ReadLost([Target(Kind.Guest)] GuestRef guest) =>
            throw new OutcomeUnknownException($"the answer about {Enter(guest)} was lost");

        [
            Tool(Tier.Red, Outside = false, SnapshotFirst = true, TimeoutSeconds = 30),
            Description("Changes after a snapshot.")
        ]
        public string Change([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest)
        {
            Entered.TrySetResult();
            return $"changed {guest}";
        }

        [
            Tool(Tier.Red, Outside = false, SnapshotFirst = true),
            Description("Changes nothing after a snapshot, or nobody knows.")
        ]
        public string ChangeBadly([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest, bool lost) =>
            throw (
                lost
                    ? new OutcomeUnknownException($"the answer about {Enter(guest)} was lost")
                    : new InvalidOperationException("no room")
            );

        [Tool(Tier.Red, Outside = false), Description("Returns a result that cannot be serialized.")]
        public Loop GiveLoop([Target(Kind.Guest)] GuestRef guest)
        {
            var loop = new Loop { Name = Enter(guest) };
            loop.Next = loop;
            return loop;
        }

        [Tool(Tier.Red, Outside = false), Description("Fails at length.")]
        public string FailLong([Target(Kind.Guest)] GuestRef guest) =>
            throw new InvalidOperationException(Enter(guest) + new string('x', 10_000));

        private string Enter(GuestRef guest)
        {
            Entered.TrySetResult();
            return guest.ToString();
        }

        private async Task WaitAsync(ToolRun run, CancellationToken cancellationToken)
        {
            Entered.TrySetResult();
            try
            {
                await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
            }
            finally
            {
                Cancelled = run.Cancelled;
            }
        }
    }

    public sealed class Loop
    {
        public required string Name { get; init; }
        public Loop? Next { get; set; }
    }

    [Fact]
    public async Task I09_write_that_times_out_is_unknown_and_its_task_is_not_cancelled()
    {
        var call = Invoke("go_on", turn: new Turn("test", "c1"));
        await _tools.Entered.Task;
        _rig.Time.Advance(TimeSpan.FromSeconds(15));
        var running = Assert.IsType<ToolOutcome.Running>(await call);
        Assert.Equal(new RunProgress("so far", null), running.Progress);
        var id = running.AuditId;
        _rig.Time.Advance(TimeSpan.FromSeconds(15));
        while (_kernel.Invoker.Find(id) is ToolOutcome.Running)
        {
            await Task.Yield();
        }

        var ended = Assert.IsType<ToolOutcome.Unknown>(_kernel.Invoker.Find(id));
        Assert.Equal(
            ("The action was stopped while running: it timed out after 30 s.", "UPID:pve1:101\\n"),
            (ended.Why, ended.Upid)
        );
        Assert.False(_tools.Cancelled);
        Assert.Equal(ApprovalState.Unknown, Assert.Single(_kernel.Approvals.List(openOnly: false)).State);
        Assert.Equal(
            """{"outcome":"Unknown","milliseconds":30000,"upid":"UPID:pve1:101\\n","text":"The action was stopped while running: it timed out after 30 s.","cause":null}""",
            _kernel.Audit.Of(id)[1].Text
        );
        Assert.Equal(
            ["The result of the go_on action is unknown."],
            _rig.Cluster.Notices.Where(n => n.Kind == NoticeKind.RunEnded && n.Id == id).Select(n => n.Text)
        );
        Assert.False(_kernel.Invoker.Cancel(id, Rig.Otto));
    }

    [Fact]
    public async Task Async_caller_gets_an_immediate_response_and_can_poll_progress()
    {
        var running = Assert.IsType<ToolOutcome.Running>(
            await Invoke("go_on", turn: new Turn("test", "c1") { AnswerAtOnce = true })
        );
        await _tools.Entered.Task;
        Assert.Equal(
            new RunProgress("so far", null),
            Assert.IsType<ToolOutcome.Running>(_kernel.Invoker.Find(running.AuditId)).Progress
        );
        Assert.True(_kernel.Invoker.Cancel(running.AuditId, Rig.Otto));
        Assert.IsType<ToolOutcome.Unknown>(await _kernel.Invoker.EndOfAsync(running.AuditId, Rig.Cancellation));
    }

    [Fact]
    public async Task Kill_switch_tells_the_tool_that_it_was_cancelled()
    {
        var call = Invoke("go_on");
        await _tools.Entered.Task;
        await _kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation);
        Assert.Equal(
            "The action was stopped while running: the kill switch was turned on.",
            Assert.IsType<ToolOutcome.Unknown>(await call).Why
        );
        Assert.True(_tools.Cancelled);
    }

    [Fact]
    public async Task Run_is_stopped_with_an_unknown_outcome_on_shutdown()
    {
        var call = Invoke("go_on");
        await _tools.Entered.Task;
        _kernel.Dispose();
        Assert.Equal(
            "The action was stopped while running: the server is shutting down.",
            Assert.IsType<ToolOutcome.Unknown>(await call).Why
        );
        Assert.False(_tools.Cancelled);
    }

    [Fact]
    public async Task Read_is_cancelled_with_its_caller_and_still_taints_the_turn()
    {
        using var cancellation = new CancellationTokenSource();
        var turn = new Turn("test", "c1");
        var call = Invoke("read_on", turn: turn, stop: cancellation.Token);
        await _tools.Entered.Task;
        await cancellation.CancelAsync();
        try
        {
            Assert.Equal(
                "The action did not complete: it was cancelled.",
                Assert.IsType<ToolOutcome.Failed>(await call).Why
            );
        }
        catch (OperationCanceledException)
        {
            // Either the caller or the tool may observe the cancellation first.
        }

        while (turn.Taints.Count == 0)
        {
            await Task.Yield();
        }

        Assert.Equal(["read_on of guest 101 of lab"], turn.Taints);
    }

    [Fact]
    public async Task Read_that_times_out_fails_and_its_task_is_not_stored()
    {
        var call = Invoke("read_on", Rig.Model);
        await _tools.Entered.Task;
        _rig.Time.Advance(TimeSpan.FromSeconds(15));
        var running = await call;
        Assert.IsType<ToolOutcome.Running>(_kernel.Invoker.Find(running.AuditId, Rig.Model));
        _rig.Time.Advance(TimeSpan.FromSeconds(15));
        while (_kernel.Audit.Of(running.AuditId).Count < 2)
        {
            await Task.Yield();
        }

        // Only the caller that got the running status can see the outcome.
        ToolOutcome? ended;
        while ((ended = _kernel.Invoker.Find(running.AuditId, Rig.Model)) is ToolOutcome.Running)
        {
            await Task.Yield();
        }

        Assert.Equal(
            "The action did not complete: it timed out after 30 s.",
            Assert.IsType<ToolOutcome.Failed>(ended).Why
        );
        Assert.Null(_kernel.Invoker.Find(running.AuditId, Rig.Mcp));
        Assert.Contains(
            "The action did not complete: it timed out after 30 s.",
            _kernel.Audit.Of(running.AuditId)[1].Text,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(_rig.Cluster.Notices, n => n.Kind == NoticeKind.RunEnded);
    }

    [Fact]
    public async Task Read_with_a_lost_response_fails() =>
        Assert.Equal(
            "the answer about 101 was lost",
            Assert.IsType<ToolOutcome.Failed>(await Invoke("read_lost", Rig.Model)).Why
        );

    [Fact]
    public async Task Tool_does_not_run_if_its_snapshot_times_out()
    {
        var snapshotStarted = new TaskCompletionSource();
        using var kernel = CreateKernel(
            _rig.Cluster.Host with
            {
                Snapshot = async (_, _, cancellationToken) =>
                {
                    snapshotStarted.SetResult();
                    await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
                    return true;
                },
            },
            "slow"
        );
        var call = Invoke("change", kernel: kernel);
        await snapshotStarted.Task;
        _rig.Time.Advance(TimeSpan.FromSeconds(15));
        var id = (await call).AuditId;
        _rig.Time.Advance(TimeSpan.FromSeconds(15));
        while (kernel.Invoker.Find(id) is ToolOutcome.Running)
        {
            await Task.Yield();
        }

        Assert.Equal(
            "The action did not complete: it timed out after 30 s.",
            Assert.IsType<ToolOutcome.Failed>(kernel.Invoker.Find(id)).Why
        );
        Assert.False(_tools.Entered.Task.IsCompleted);
    }

    [Fact]
    public async Task Tool_does_not_run_if_its_snapshot_fails()
    {
        using var kernel = CreateKernel(
            _rig.Cluster.Host with
            {
                Snapshot = (_, _, _) => throw new IOException("the pool is full"),
            },
            "full"
        );
        Assert.Equal("the pool is full", Assert.IsType<ToolOutcome.Failed>(await Invoke("change", kernel: kernel)).Why);
        Assert.False(_tools.Entered.Task.IsCompleted);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Failed_and_unknown_outcomes_include_the_snapshot_name(bool lost)
    {
        var outcome = await _kernel.Invoker.InvokeAsync(
            "change_badly",
            System.Text.Encoding.UTF8.GetBytes($$"""{"guest":101,"lost":{{(lost ? "true" : "false")}}}"""),
            Rig.Otto with
            {
                Confirmed = true,
            },
            _rig.Turn,
            Rig.Cancellation
        );
        var name = Assert.Single(_rig.Cluster.Snapshots).Split(' ')[1];
        Assert.Equal((name, name), (GetSnapshot(outcome), GetSnapshot(_kernel.Invoker.Find(outcome.AuditId)!)));
        Assert.Contains(
            $"\"snapshot\":\"{name}\"",
            _kernel.Audit.Of(outcome.AuditId)[1].Text,
            StringComparison.Ordinal
        );

        string? GetSnapshot(ToolOutcome result) =>
            lost
                ? Assert.IsType<ToolOutcome.Unknown>(result).Snapshot
                : Assert.IsType<ToolOutcome.Failed>(result).Snapshot;
    }

    [Fact]
    public async Task Approved_call_runs_even_if_the_approving_request_is_aborted()
    {
        var host = _rig.Cluster.Host;
        using var kernel = CreateKernel(
            host with
            {
                Find = (query, cancellationToken) =>
                {
                    cancellationToken.ThrowIfCancellationRequested();
                    return host.Find(query, cancellationToken);
                },
            },
            "gone"
        );
        var waiting = Assert.IsType<ToolOutcome.Waiting>(await Invoke("change", Rig.Model, kernel: kernel)).Approval;
        using var cancellation = new CancellationTokenSource();
        await cancellation.CancelAsync();
        Assert.IsType<ToolOutcome.Completed>(
            await kernel.Approvals.DecideAsync(
                waiting.Id,
                new Decision.Approve(null, null, Run: true),
                Rig.Otto,
                cancellation.Token
            )
        );
        Assert.Equal(ApprovalState.Consumed, kernel.Approvals.Find(waiting.Id)!.State);
    }

    [Fact]
    public async Task Snapshot_name_is_audited()
    {
        var completed = Assert.IsType<ToolOutcome.Completed>(await Invoke("change"));
        Assert.Equal(
            $$$"""{"outcome":"Completed","milliseconds":0,"snapshot":"{{{completed.Snapshot}}}","verification":{"state":"Unverifiable","detail":"the tool declares no read-back"}}""",
            _kernel.Audit.Of(completed.AuditId)[1].Text
        );
    }

    [Fact]
    public async Task Unserializable_result_is_still_reported_as_completed() =>
        Assert.StartsWith(
            "The tool ran, but its result cannot be displayed",
            Assert.IsType<ToolOutcome.Completed>(await Invoke("give_loop")).Output.Text,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Long_failure_message_is_truncated() =>
        Assert.Equal(4001, Assert.IsType<ToolOutcome.Failed>(await Invoke("fail_long")).Why.Length);
}
