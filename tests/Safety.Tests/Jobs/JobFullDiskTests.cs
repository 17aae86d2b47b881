namespace Jarvis.Safety.Tests.Jobs;

/// <summary>A full disk holds a job, and loses no outcome.</summary>
public sealed class JobFullDiskTests : IDisposable
{
    private const string FillDisk =
        "CREATE TRIGGER full_audit BEFORE INSERT ON audit BEGIN SELECT RAISE(ABORT, 'the disk is full'); END; "
        + "CREATE TRIGGER full_jobs BEFORE INSERT ON jobs BEGIN SELECT RAISE(ABORT, 'the disk is full'); END";
    private const string FreeDisk = "DROP TRIGGER full_audit; DROP TRIGGER full_jobs";
    private const string SetNotes = """set_notes {"guest":101,"text":"new"}""";
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);
    private readonly JobRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_job_continues_once_there_is_space(bool fillsDuringStep)
    {
        var outcome = await RunAsync(fillsDuringStep, TimeSpan.FromSeconds(90));

        Assert.IsType<ToolOutcome.Completed>(outcome);
        Assert.Equal(["notes 101", "off 101"], _rig.Cluster.Effects);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task After_an_hour_it_stops_with_the_true_reason_and_can_be_undone(bool fillsDuringStep)
    {
        var outcome = await RunAsync(fillsDuringStep, TimeSpan.FromMinutes(61));

        _rig.AssertStopped(outcome, "the disk is full", "notes 101");
        var undo = _rig.Find(outcome).Steps[0].Undo!;
        Assert.IsType<ToolOutcome.Completed>(await _rig.Run($"{undo.Tool} {undo.Arguments}"));
    }

    [Fact]
    public async Task The_outcome_of_a_single_action_is_recorded_later()
    {
        _rig.Tools.DuringStep = () => _rig.Rig.Tamper(FillDisk);
        var outcome = await _rig.Rig.Invoke("tune", """{"guest":101}""", Rig.Otto with { Confirmed = true });
        Assert.IsType<ToolOutcome.Completed>(_rig.Kernel.Invoker.Find(outcome.AuditId));
        _rig.Rig.Tamper(FreeDisk);

        await _rig.Kernel.ReconcileAsync(Rig.Cancellation);

        _rig.Rig.Reopen();
        Assert.IsType<ToolOutcome.Completed>(_rig.Kernel.Invoker.Find(outcome.AuditId));
    }

    private async Task<ToolOutcome> RunAsync(bool fillsDuringStep, TimeSpan duration)
    {
        if (fillsDuringStep)
        {
            _rig.Tools.DuringStep = () => _rig.Rig.Tamper(FillDisk);
        }
        else
        {
            _rig.After(1, () => _rig.Rig.Tamper(FillDisk));
        }

        var approval = await _rig.Request(SetNotes, "power_off 101");
        _rig.Rig.Time.TryTakeTimer(RetryInterval);
        var started = await _rig.Start(approval);
        while (!_rig.Rig.Time.TryTakeTimer(RetryInterval))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(1), TimeProvider.System, Rig.Cancellation);
        }

        var waiting = Assert.IsType<ToolOutcome.Running>(_rig.Kernel.Invoker.Find(started.AuditId));
        Assert.Contains("the disk is full", waiting.Progress!.Text, StringComparison.Ordinal);
        _rig.Tools.DuringStep = () => { };
        _rig.Tools.BeforeStep = _ => Task.CompletedTask;
        _rig.Rig.Tamper(FreeDisk);
        _rig.Rig.Time.Advance(duration);
        return await _rig.End(started);
    }
}
