using System.ComponentModel;
using System.Text.Json;

namespace Jarvis.Safety.Tests.Execution;

/// <summary>The parts of an error that belongs to one step.</summary>
public sealed class RunStepTests : IDisposable
{
    private readonly Rig _rig = new();
    private readonly SafetyKernel _kernel;

    public RunStepTests() =>
        _kernel = new(
            ToolCatalogue.Of(new StepTools()),
            _rig.Cluster.Host,
            _rig.Options,
            Path.Combine(_rig.Folder, "steps"),
            _rig.Time
        );

    public void Dispose()
    {
        _kernel.Dispose();
        _rig.Dispose();
    }

    [Fact]
    public async Task The_step_of_an_error_is_stored_with_its_run()
    {
        var outcome = await InvokeAsync("no response");

        Assert.Equal("Starting web: no response", outcome.Why);
        Assert.Equal(new RunStep("Starting web", "no response"), outcome.Step);
        Assert.Equal(outcome.Step, _kernel.Invoker.Find(outcome.AuditId)?.Step);
    }

    [Fact]
    public async Task A_reconciled_failure_does_not_keep_the_step_of_its_unknown_outcome()
    {
        var outcome = await InvokeAsync("no response");
        _rig.Cluster.ReconcileResult = new Reconciled(RunState.Failed, "The disk is full.");

        Assert.Equal(1, await _kernel.ReconcileAsync(Rig.Cancellation));

        Assert.Null(Assert.IsType<ToolOutcome.Failed>(_kernel.Invoker.Find(outcome.AuditId)).Step);
    }

    [Fact]
    public async Task A_redacted_error_has_no_step()
    {
        var outcome = await InvokeAsync("password=hunter2hunter2");

        Assert.Equal("Starting web: password=[redacted]", outcome.Why);
        Assert.Null(outcome.Step);
        Assert.All(_kernel.Audit.Of(outcome.AuditId), row =>
            Assert.DoesNotContain("hunter2", row.Text, StringComparison.Ordinal)
        );
    }

    private async Task<ToolOutcome.Unknown> InvokeAsync(string detail) =>
        Assert.IsType<ToolOutcome.Unknown>(
            await _kernel.Invoker.InvokeAsync(
                "lose_contact",
                JsonSerializer.SerializeToUtf8Bytes(new { guest = 101, detail }),
                Rig.Otto with
                {
                    Confirmed = true,
                },
                _rig.Turn,
                Rig.Cancellation
            )
        );

    public sealed class StepTools
    {
        private readonly string _operation = "Starting web";

        [Tool(Tier.Red, Outside = false), Description("Ends with an unknown outcome.")]
        public string LoseContact([Target(Kind.Guest)] GuestRef guest, [Description("The error.")] string detail) =>
            throw OutcomeUnknownException.FromStep(_operation, detail, new IOException($"{guest}"));
    }
}
