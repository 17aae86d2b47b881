namespace Jarvis.Safety.Tests.Jobs;

/// <summary>A job survives a restart, and never repeats a step.</summary>
public sealed class JobRestartTests
{
    private static readonly string[] Steps = ["tune 101", "power_off 102", "wait_for_check 101", "tune 101"];
    private static readonly string[] Effects = ["tune 101 to 1", "off 102", "tune 101 to 1"];

    [Fact]
    public async Task A_kill_at_any_point_repeats_nothing()
    {
        var images = await RecordImagesAsync();
        Assert.True(images.Count > 4 * Steps.Length);
        List<ToolOutcome> outcomes = [];
        foreach (var image in images)
        {
            using var rig = new JobRig();
            image.Restore(rig);
            if (rig.Kernel.Jobs.FindNewest(Rig.Anna) is not { } job)
            {
                Assert.Empty(image.Effects);
                continue;
            }

            await rig.Kernel.ReconcileAsync(Rig.Cancellation);
            var outcome = (await rig.Kernel.Invoker.EndOfAsync(job.Id, Rig.Cancellation))!;

            string[] all = [.. image.Effects, .. rig.Cluster.Effects];
            Assert.Equal(outcome is ToolOutcome.Completed ? Effects : Effects[..all.Length], all);
            Assert.Empty(rig.Kernel.Invoker.ListRunning());
            outcomes.Add(outcome);
        }

        Assert.True(outcomes.Count(outcome => outcome is ToolOutcome.Completed) > Steps.Length);
        Assert.Contains(outcomes, outcome =>
            outcome is ToolOutcome.Failed { Why: var why } && why.Contains("not repeated", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(59, true)]
    [InlineData(61, false)]
    public async Task A_job_continues_only_if_the_server_is_back_within_an_hour(int minutes, bool continues)
    {
        using var rig = new JobRig();
        var started = await StopAfterFirstStepAsync(rig);
        rig.Rig.Time.Advance(TimeSpan.FromMinutes(minutes));

        var outcome = await RestartAsync(rig, started);

        Assert.Equal((continues, continues ? 2 : 1), (outcome is ToolOutcome.Completed, rig.Cluster.Effects.Count));
    }

    [Fact]
    public async Task A_change_while_the_server_is_down_stops_the_job()
    {
        using var rig = new JobRig();
        var started = await StopAfterFirstStepAsync(rig);
        rig.Cluster.SetFingerprint(102, "edited");

        rig.AssertStopped(await RestartAsync(rig, started), "was changed outside this job", "tune 101 to 1");
    }

    [Fact]
    public async Task The_kill_switch_stops_a_job_that_has_not_been_resumed_yet()
    {
        using var rig = new JobRig();
        var started = await StopAfterFirstStepAsync(rig);
        rig.Rig.Reopen();
        await rig.Kernel.KillSwitch.SetAsync(true, Rig.Anna, Rig.Cancellation);
        await rig.Kernel.KillSwitch.SetAsync(false, Rig.Anna, Rig.Cancellation);

        rig.AssertStopped(await RestartAsync(rig, started), "kill switch", "tune 101 to 1");
    }

    [Fact]
    public async Task A_cancellation_is_stored_before_the_step_has_ended()
    {
        using var rig = new JobRig();
        Image? image = null;
        rig.Tools.DuringStep = () =>
        {
            Assert.True(rig.Kernel.Invoker.Cancel(rig.Kernel.Jobs.FindNewest(Rig.Anna)!.Id, Rig.Otto));
            image = Image.Take(rig);
        };
        var cancelled = await rig.Run("wait_for_check 101", "tune 102");
        using var restarted = new JobRig();
        image!.Restore(restarted);

        restarted.AssertStopped(await RestartAsync(restarted, cancelled), "person:otto cancelled it");
    }

    [Theory]
    [InlineData(RunState.Completed, 102, null)]
    [InlineData(RunState.Completed, 101, "Jarvis restarted during step 1")]
    [InlineData(RunState.Failed, 102, "the task's result")]
    public async Task After_an_interrupted_task_a_job_continues_only_on_other_guests(
        RunState task,
        int next,
        string? reason
    )
    {
        using var rig = new JobRig();
        var started = await rig.Start(await rig.Request("migrate_guest 101", $"tune {next}"));
        await rig.Cluster.Entered.Task.WaitAsync(Rig.Cancellation);
        var image = Image.Take(rig);
        using var restarted = new JobRig();
        image.Restore(restarted);
        // A repeated migration must show in the effects, not wait forever.
        restarted.Cluster.Release.SetResult();
        restarted.Cluster.ReconcileResult = new(task, "the task's result");
        var reconciled = new TaskCompletionSource();
        restarted.After(0, () => reconciled.Task);

        await restarted.Kernel.ReconcileAsync(Rig.Cancellation);
        reconciled.SetResult();

        var outcome = await restarted.End(started);
        if (reason is not null)
        {
            restarted.AssertStopped(outcome, reason);
            return;
        }

        Assert.Equal(["tune 102 to 1"], restarted.Cluster.Effects);
        Assert.Equal(VerificationState.NotConfirmed, Assert.IsType<ToolOutcome.Completed>(outcome).Verification!.State);
    }

    private static async Task<ToolOutcome> StopAfterFirstStepAsync(JobRig rig)
    {
        var reached = new TaskCompletionSource();
        rig.After(1, () =>
        {
            reached.SetResult();
            return rig.Cluster.Release.Task;
        });
        var started = await rig.Start(await rig.Request("tune 101", "tune 102"));
        await reached.Task.WaitAsync(Rig.Cancellation);
        rig.Kernel.Dispose();
        rig.Tools.BeforeStep = _ => Task.CompletedTask;
        return started;
    }

    private static async Task<ToolOutcome> RestartAsync(JobRig rig, ToolOutcome started)
    {
        rig.Rig.Reopen();
        Assert.IsType<ToolOutcome.Running>(rig.Kernel.Invoker.Find(started.AuditId));
        await rig.Kernel.ReconcileAsync(Rig.Cancellation);
        return await rig.End(started);
    }

    private static async Task<List<Image>> RecordImagesAsync()
    {
        using var rig = new JobRig();
        var approval = await rig.Request(Steps);
        List<Image> images = [];
        rig.Kernel.InjectFault = _ => images.Add(Image.Take(rig));
        rig.Tools.DuringStep = () => images.Add(Image.Take(rig));
        Assert.IsType<ToolOutcome.Completed>(await rig.Rig.Approve(approval));
        return images;
    }

    /// <summary>The files and the cluster as a killed process would leave them.</summary>
    private sealed record Image(
        Dictionary<string, byte[]> Files,
        KeyValuePair<int, TargetState>[] Guests,
        IReadOnlyList<string> Effects
    )
    {
        private static readonly string[] Names = ["safety.db", "safety.db-wal", "safety.key"];

        public static Image Take(JobRig rig) =>
            new(
                Names.ToDictionary(name => name, name => Read(Path.Combine(rig.Rig.Folder, name))),
                rig.Cluster.Guests.ToArray(),
                rig.Cluster.Effects
            );

        public void Restore(JobRig rig)
        {
            rig.Kernel.Dispose();
            foreach (var (name, content) in Files)
            {
                File.WriteAllBytes(Path.Combine(rig.Rig.Folder, name), content);
            }

            foreach (var (vmid, state) in Guests)
            {
                rig.Cluster.Guests[vmid] = state;
            }

            rig.Rig.Reopen();
        }

        private static byte[] Read(string path)
        {
            using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            var content = new byte[file.Length];
            file.ReadExactly(content);
            return content;
        }
    }
}
