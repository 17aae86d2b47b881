using System.ComponentModel;

namespace Jarvis.Safety.Tests.Execution;

/// <summary>How the gate turns declarations and read-backs into outcomes and audit entries.</summary>
public sealed class VerificationTests : IDisposable
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    private readonly ReadBackTools _tools = new();
    private readonly Rig _rig;

    public VerificationTests() => _rig = new(tools: _tools);

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("undeclared", "Cannot be verified: the tool declares no read-back.")]
    [InlineData("send", "Cannot be verified: nothing answers.")]
    [InlineData("forgetful", "Not confirmed: the change was not read back.")]
    [InlineData("idle", null)]
    [InlineData("look", null)]
    public async Task Without_a_read_the_declaration_decides(string tool, string? expected)
    {
        var outcome = Assert.IsType<ToolOutcome.Completed>(await RunAsync(tool));

        Assert.Equal(expected, outcome.Verification?.Describe());
    }

    [Fact]
    public async Task A_status_that_lags_is_read_again()
    {
        _tools.Read = (attempt, _) => Task.FromResult(Verification.FromRead(attempt > 1, $"read {attempt}"));

        var outcome = Assert.IsType<ToolOutcome.Completed>(await RunAsync("change"));

        Assert.Equal(Verification.Verified("read 2"), outcome.Verification);
        AssertStored(outcome, AuditActionResult.Succeeded);
    }

    [Fact]
    public async Task A_contradiction_fails_a_run_that_returned_normally()
    {
        _tools.Read = (attempt, _) =>
            attempt == 1 ? Task.FromResult(Verification.Contradicted("it is off")) : throw new IOException("No route.");

        var outcome = Assert.IsType<ToolOutcome.Failed>(await RunAsync("change"));

        Assert.Equal("Not confirmed: it is off.", outcome.Why);
        AssertStored(outcome, AuditActionResult.Failed);
    }

    [Fact]
    public async Task A_failed_read_is_not_confirmed_and_its_error_is_untrusted()
    {
        _tools.Read = (_, _) => throw new IOException("No route.");

        var outcome = Assert.IsType<ToolOutcome.Completed>(await RunAsync("change", Rig.Key));

        Assert.Equal("Not confirmed: the change could not be read back: No route.", outcome.Verification!.Describe());
        Assert.True(outcome.MayContainUntrustedText());
        AssertStored(outcome, AuditActionResult.Succeeded);
    }

    [Fact]
    public async Task A_read_that_never_ends_times_out()
    {
        _tools.Read = (_, _) =>
        {
            _rig.Time.Advance(TimeSpan.FromSeconds(120));
            return new TaskCompletionSource<Verification>().Task;
        };

        var outcome = Assert.IsType<ToolOutcome.Completed>(await RunAsync("change"));

        Assert.Equal(Verification.NotConfirmed("the read-back timed out after 120 s"), outcome.Verification);
    }

    [Fact]
    public async Task The_weakest_of_several_reads_decides()
    {
        var outcome = await RunAsync("several");

        Assert.Equal(Verification.NotConfirmed("b is unread; c is unread"), outcome.Verification);
    }

    [Fact]
    public async Task A_run_that_fails_after_a_verified_step_is_not_verified() =>
        Assert.Null(Assert.IsType<ToolOutcome.Failed>(await RunAsync("halfway")).Verification);

    [Fact]
    public void Two_declarations_are_refused() =>
        Assert.Contains(
            "declare one of",
            Assert.Throws<ToolCatalogueException>(() => ToolCatalogue.Of(new AmbiguousTools())).Message,
            StringComparison.Ordinal
        );

    private async Task<ToolOutcome> RunAsync(string tool, Caller? caller = null)
    {
        var outcome = await _rig.Invoke(tool, "{}", caller ?? Rig.Otto, new Turn("test", "c1") { AnswerAtOnce = true });
        await Polling.UntilAsync("the end of the run", () =>
        {
            // Only a pending retry moves the clock, so a slow machine cannot reach the read-back's timeout.
            if (_rig.Time.TryTakeTimer(RetryDelay))
            {
                _rig.Time.Advance(RetryDelay);
            }

            outcome = outcome is ToolOutcome.Running ? _rig.Kernel.Invoker.Find(outcome.AuditId)! : outcome;
            return outcome is not ToolOutcome.Running;
        });

        return outcome;
    }

    private void AssertStored(ToolOutcome outcome, AuditActionResult result)
    {
        _rig.Reopen();
        var action = Assert.Single(_rig.Kernel.Audit.ReadActions());
        Assert.NotNull(outcome.Verification);
        Assert.Equal((result, outcome.Verification), (action.Result, action.Verification));
        Assert.Equal(outcome.Verification, _rig.Kernel.Invoker.Find(outcome.AuditId)!.Verification);
    }

    public sealed class ReadBackTools
    {
        private readonly string _result = "done";
        private readonly Verification _first = Verification.Verified("a is on");
        private int _attempts;

        public Func<int, CancellationToken, Task<Verification>>? Read { get; set; }

        [Tool(Tier.Yellow, TimeoutSeconds = 3600), ClusterWide, Description("Changes."), ReadBack("the state")]
        public async Task<CleanResult> ChangeAsync(ToolRun run)
        {
            await run.VerifyAsync(token => Read!(++_attempts, token));
            return new();
        }

        [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Changes three things."), ReadBack("each")]
        public void Several(ToolRun run)
        {
            run.Report(_first);
            run.Report(Verification.NotConfirmed("b is unread"));
            run.Report(Verification.NotConfirmed("c is unread"));
        }

        [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Fails later."), ReadBack("each")]
        public void Halfway(ToolRun run)
        {
            run.Report(_first);
            throw new InvalidOperationException("b is missing.");
        }

        [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Declares nothing.")]
        public string Undeclared() => _result;

        [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Sends."), NoReadBack("nothing answers")]
        public string Send() => _result;

        [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Does not read."), ReadBack("the state")]
        public string Forgetful() => _result;

        [
            Tool(Tier.Yellow, Outside = false),
            ClusterWide,
            Description("Has no work."),
            ReadBack("the state", MayChangeNothing = true)
        ]
        public string Idle() => _result;

        [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Only reads."), ChangesNothing]
        public string Look() => _result;
    }

    public sealed record CleanResult : IStructuredResult
    {
        public object? WithoutUntrustedText() => this;
    }

    public sealed class AmbiguousTools
    {
        private readonly string _result = "done";

        [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Both."), ReadBack("it"), NoReadBack("no")]
        public string Both() => _result;
    }
}
