using System.Collections.Concurrent;
using System.ComponentModel;

namespace Jarvis.Safety.Tests.Execution;

/// <summary>The gate runs the function of the plan that it has checked, and no other.</summary>
public sealed class ApplyPlanTests : IDisposable
{
    private const string Web = """{"guest":101}""";
    private static readonly Caller.Operator Confirming = Rig.Otto with { Confirmed = true };

    private readonly PlanningTools _tools = new();
    private readonly Rig _rig;

    public ApplyPlanTests() => _rig = new(extraTools: [_tools]);

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task C13_the_function_of_the_plan_that_was_checked_after_the_approval_runs()
    {
        await PreviewAsync();
        var approval = await _rig.RequestApproval("resize", Web, Rig.Model);
        var plansBeforeApproval = _tools.PlanCount;

        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval));

        var applied = Assert.Single(_tools.Applied);
        Assert.InRange(applied.Number, plansBeforeApproval + 1, _tools.PlanCount);
        Assert.Equal([PlanningTools.CreateNote(applied.Number)], applied.CheckedPlan.WarningDetails);
    }

    [Fact]
    public async Task A_preview_runs_no_function()
    {
        var preview = await PreviewAsync();

        Assert.Equal("Resize to 2 cores.", preview.Plan?.Summary);
        Assert.Empty(_tools.Applied);
    }

    [Fact]
    public async Task A_denied_request_runs_no_function()
    {
        var approval = await _rig.RequestApproval("resize", Web, Rig.Model);

        Assert.IsType<ToolOutcome.Refused>(await _rig.Deny(approval));
        Assert.NotEqual(0, _tools.PlanCount);
        Assert.Empty(_tools.Applied);
    }

    [Fact]
    public async Task A_refused_call_runs_no_function()
    {
        var outcome = await _rig.Invoke("resize", """{"guest":100}""", Confirming);

        Assert.Equal("DENY_PROTECTED", Assert.IsType<ToolOutcome.Refused>(outcome).Verdict.Name);
        Assert.NotEqual(0, _tools.PlanCount);
        Assert.Empty(_tools.Applied);
    }

    [Fact]
    public async Task C13_a_changed_plan_runs_no_function()
    {
        var approval = await _rig.RequestApproval("resize", Web, Rig.Model);
        _tools.Disk = "scsi1";

        var refused = Assert.IsType<ToolOutcome.Refused>(await _rig.Approve(approval, seen: approval.Seen));

        Assert.Equal(CauseCode.TargetsChanged, refused.Cause);
        Assert.Empty(_tools.Applied);
    }

    [Fact]
    public async Task C13_a_write_without_a_checked_plan_fails()
    {
        var context = new KernelContext(
            ToolCatalogue.Of(_tools),
            _rig.Cluster.Host,
            _rig.Options,
            Path.Combine(_rig.Folder, "unchecked"),
            _rig.Time
        );
        using var store = context.Store;
        var tool = context.Catalogue.Find("resize")!;
        var call = new PreparedToolCall
        {
            Tool = tool,
            Values = ArgumentBinder.Bind(tool.Parameters, """{"guest":101}"""u8.ToArray()),
            CanonicalArguments = Web,
            Digest = "digest",
            Tier = Tier.Red,
            EscalationReason = null,
            Targets = [],
            Consequences = [],
            Plan = null,
        };

        var outcome = await context.Executor.RunAsync(
            call,
            Rig.Otto,
            _rig.Turn,
            new(VerdictCode.Allow, ""),
            context.Executor.Register("run1", Rig.Otto, writes: true),
            recorded: false,
            Rig.Cancellation
        );

        Assert.Equal("The call has no checked plan.", Assert.IsType<ToolOutcome.Failed>(outcome).Why);
        Assert.Empty(_tools.Applied);
    }

    [Fact]
    public async Task Cancelling_the_run_cancels_the_token_of_its_function()
    {
        var running = _rig.Invoke("hold", Web, Confirming);
        var (auditId, token) = await _tools.Holding.Task.WaitAsync(Rig.Cancellation);
        Assert.True(token.CanBeCanceled);
        Assert.False(token.IsCancellationRequested);

        Assert.True(_rig.Kernel.Invoker.Cancel(auditId, Rig.Otto));

        Assert.IsType<ToolOutcome.Unknown>(await running);
        Assert.True(token.IsCancellationRequested);
    }

    [Fact]
    public async Task A_tool_without_a_result_runs_its_function()
    {
        var outcome = await _rig.Invoke("flush", Web, Confirming);

        Assert.IsType<ToolOutcome.Completed>(outcome);
        Assert.Equal(["flushed 101"], _tools.Flushed);
        Assert.Equal(typeof(void), _rig.Kernel.Invoker.Catalogue.Find("flush")!.ResultType);
    }

    private Task<Preview> PreviewAsync() =>
        _rig.Kernel.Invoker.PreviewAsync(
            "resize",
            """{"guest":101}"""u8.ToArray(),
            Confirming,
            _rig.Turn,
            Rig.Cancellation
        );

    /// <param name="Number">The number of the call that returned the function.</param>
    /// <param name="CheckedPlan">The plan that the gate authorized.</param>
    private sealed record AppliedPlan(int Number, Plan CheckedPlan);

    private sealed class PlanningTools
    {
        public int PlanCount { get; private set; }

        public string Disk { get; set; } = "scsi0";

        public ConcurrentQueue<AppliedPlan> Applied { get; } = new();

        public ConcurrentQueue<string> Flushed { get; } = new();

        public TaskCompletionSource<(string AuditId, CancellationToken Token)> Holding { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>A note distinguishes the plans, and does not invalidate an approval.</summary>
        public static PlanWarning CreateNote(int number) => PlanWarning.Note($"This is plan {number}.");

        [Tool(Tier.Red, Outside = false), Description("Resizes a guest.")]
        public Planned<string> Resize([Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest)
        {
            var number = ++PlanCount;
            var plan = new Plan
            {
                Summary = "Resize to 2 cores.",
                Binds = [Disk],
                WarningDetails = [CreateNote(number)],
            };
            return new(plan, (run, _) =>
            {
                Applied.Enqueue(new(number, run.Plan!));
                return Task.FromResult($"resized {guest.Id}");
            });
        }

        [Tool(Tier.Red, Outside = false), Description("Runs until it is cancelled.")]
        public Planned Hold([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest) =>
            new(new() { Summary = $"Hold {guest}." }, (run, cancellationToken) =>
            {
                Holding.SetResult((run.AuditId, cancellationToken));
                return new TaskCompletionSource().Task.WaitAsync(cancellationToken);
            });

        [Tool(Tier.Red, Outside = false), Description("Has no result.")]
        public Planned Flush([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest) =>
            new(new() { Summary = $"Flush {guest}." }, (_, _) =>
            {
                Flushed.Enqueue($"flushed {guest.Id}");
                return Task.CompletedTask;
            });
    }
}
