using System.Globalization;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Plays seeded random sequences of user actions and faults, and checks after each step that all features agree.</summary>
public sealed class ConsistencyTests
{
    /// <summary>Features learn of a change at different moments, so they get up to a minute to agree.</summary>
    private const int MaxRechecks = 6;

    /// <summary>Set <c>JARVIS_SEEDS</c>, for example to <c>3,7</c>, to reproduce failed runs.</summary>
    public static TheoryData<int> Seeds =>
        Environment.GetEnvironmentVariable("JARVIS_SEEDS") is { Length: > 0 } seeds
            ? [.. seeds.Split(',').Select(s => int.Parse(s, CultureInfo.InvariantCulture))]
            : [.. Enumerable.Range(1, Bench.Long ? 12 : 1)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Counts_verdicts_links_and_texts_agree_after_every_step(int seed)
    {
        await using var world = await ConsistencyWorld.StartAsync(seed);
        await PlayAsync(world, seed, Bench.Long ? 30 : 10, _ => world.Pick(ConsistencySteps.All));
    }

    [Fact]
    public Task A_guest_that_is_renamed_deleted_and_replaced_leaves_no_stale_name_or_count() =>
        PlaySequenceAsync(
            IdentitySteps.CrashWithRecordsAsync,
            world => IdentitySteps.RenameAsync(world, IdentitySteps.Cache),
            world => IdentitySteps.DeleteAsync(world, IdentitySteps.Cache),
            world => IdentitySteps.ReuseAsync(world, IdentitySteps.Cache)
        );

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task The_digest_and_the_next_health_check_follow_a_guest_that_is_renamed_moved_and_replaced() =>
        PlaySequenceAsync(
            IdentitySteps.CrashWithRecordsAsync,
            world => IdentitySteps.RenameAsync(world, IdentitySteps.Cache),
            IdentitySteps.SendDigestAsync,
            IdentitySteps.MoveAsync,
            world => IdentitySteps.DeleteAsync(world, IdentitySteps.Cache),
            world => IdentitySteps.ReuseAsync(world, IdentitySteps.Cache),
            ConsistencySteps.RunHealthCheckAsync,
            world => IdentitySteps.RenameAsync(world, IdentitySteps.Cache)
        );

    /// <summary>A random sequence rarely has all of these steps in this order.</summary>
    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task Schedules_follow_their_account_through_every_change() =>
        PlaySequenceAsync(
            ScheduleSteps.ScheduleSnapshotsAsync,
            ScheduleSteps.ScheduleSnapshotsAsync,
            ScheduleSteps.NarrowScopeAsync,
            ScheduleSteps.DeleteScheduleAsync,
            ScheduleSteps.ScheduleSnapshotsAsync,
            ScheduleSteps.PauseOrResumeAsync,
            ScheduleSteps.DeleteUserAsync,
            ScheduleSteps.AddUserAsync,
            ScheduleSteps.ScheduleSnapshotsAsync
        );

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task A_deleted_and_restored_guest_leaves_no_schedule_check_or_alert() =>
        PlaySequenceAsync(DeletionSteps.DeleteOrRestoreAsync, DeletionSteps.DeleteOrRestoreAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task A_full_file_system_and_its_fix_agree_everywhere() =>
        PlaySequenceAsync(DiskSpaceSteps.FillAsync, DiskSpaceSteps.AddSpaceAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task HA_and_replication_agree_between_the_page_the_guest_and_the_prediction() =>
        PlaySequenceAsync(HaSteps.ToggleHaAsync, HaSteps.RunReplicationAsync, HaSteps.ToggleHaAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task Apps_and_their_problems_follow_their_guest() =>
        PlaySequenceAsync(
            world => AppSteps.BreakAsync(world, "app-exit", 102),
            AppSteps.RestartAsync,
            world => AppSteps.BreakAsync(world, "app-unhealthy", 104),
            AppSteps.MigrateGuestAsync,
            AppSteps.StopGuestAsync,
            AppSteps.DeleteGuestAsync
        );

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task An_app_alert_outlasts_the_outage_that_stopped_its_guest() =>
        PlaySequenceAsync(world => AppSteps.BreakAsync(world, "app-restart-loop", 104), AppSteps.PowerCycleNodeAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_node_that_is_shut_down_and_started_raises_no_alert()
    {
        await using var world = await ConsistencyWorld.StartAsync(seed: 1);

        // Long enough for the replication job to this node to fail.
        var downtime = TimeSpan.FromMinutes(22);

        await PlayAsync(world, seed: 1, stepCount: 1, _ => w => PowerSteps.ShutDownAndStartNodeAsync(w, downtime));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task A_snapshot_right_after_a_requested_stop_raises_no_alert() =>
        PlaySequenceAsync(PowerSteps.TakeSnapshotAfterStopAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task A_power_cut_during_a_backup_leaves_no_problem_and_no_lock() =>
        PlaySequenceAsync(PowerSteps.CutPowerDuringBackupAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task A_shutdown_is_never_healthy_and_never_hides_a_later_outage() =>
        PlaySequenceAsync(PowerSteps.FailAfterClusterShutdownAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task A_shutdown_resolves_no_problem() => PlaySequenceAsync(PowerSteps.ShutDownWithProblemsAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task An_update_and_a_migration_each_have_one_Activity_row() =>
        PlaySequenceAsync(UpdateSteps.UpdateAsync, UpdateSteps.MigrateAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task An_update_that_was_rolled_back_is_not_the_cause_of_a_later_failure() =>
        PlaySequenceAsync(UpdateSteps.RollBackUpdateAsync, UpdateSteps.BreakAppAfterRollbackAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task A_button_in_Telegram_has_the_same_effect_as_one_in_the_dashboard() =>
        PlaySequenceAsync(
            TelegramSteps.AcknowledgeCrashAsync,
            TelegramSteps.ApproveFixAsync,
            TelegramSteps.RequestWithApiKeyAsync
        );

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task The_start_of_a_node_has_its_boot_but_no_console_in_its_Activity_row() =>
        PlaySequenceAsync(PowerSteps.OpenConsoleDuringStartAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task The_chat_acts_only_on_the_guest_and_the_cluster_that_the_user_means() =>
        PlaySequenceAsync(ChatSteps.NameUnknownGuestAsync, ChatSteps.StartGuestInOneOfTwoClustersAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task A_job_has_one_Activity_row_and_raises_no_alert() => PlaySequenceAsync(JobSteps.EditWhileOffAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task A_clone_that_a_restart_interrupts_has_one_Activity_row_and_raises_no_alert() =>
        PlaySequenceAsync(CopySteps.RestartDuringCloneAsync);

    [Fact]
    public async Task Each_separate_action_of_a_model_has_one_Activity_row_and_raises_no_alert()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var world = await ConsistencyWorld.StartAsync(seed: 1, await LlmRig.CreateSettingsAsync(llm));

        await PlayAsync(world, seed: 1, stepCount: 1, _ => w => ChatSteps.HandJobToModelAsync(w, llm));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task Failures_in_the_background_and_during_maintenance_become_problems() =>
        PlaySequenceAsync(LateProblemSteps.FailRestoreTestAsync, LateProblemSteps.CrashDuringMaintenanceAsync);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task A_mass_crash_is_one_problem_with_one_message_and_one_fix() =>
        PlaySequenceAsync(MassCrashSteps.CrashAsync, MassCrashSteps.StartOneAsync, MassCrashSteps.StartAllAsync);

    private static async Task PlaySequenceAsync(params Func<ConsistencyWorld, Task<string?>>[] steps)
    {
        await using var world = await ConsistencyWorld.StartAsync(seed: 1);
        await PlayAsync(world, seed: 1, steps.Length, index => steps[index]);
    }

    private static async Task PlayAsync(
        ConsistencyWorld world,
        int seed,
        int stepCount,
        Func<int, Func<ConsistencyWorld, Task<string?>>> getStep
    )
    {
        using var measurements = new MeasurementCheck(world);
        var checks = new ConsistencyChecks(world, measurements);
        List<string> timeline = [];
        await AppSteps.EnableDiscoveryAsync(world);
        while (timeline.Count < stepCount)
        {
            if (await getStep(timeline.Count)(world) is not { } step)
            {
                continue;
            }

            timeline.Add($"{world.Rig.Now:HH:mm:ss} {step}");
            await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(world.Random.Next(20, 90)), 3);
            var errors = await checks.RunAsync();
            for (var recheck = 0; errors.Count > 0 && recheck < MaxRechecks; recheck++)
            {
                await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(10), 2);
                errors = await checks.RunAsync();
            }

            Assert.True(
                errors.Count == 0,
                $"Seed {seed}: {string.Join("; ", errors)}. Steps: {string.Join("; ", timeline)}. {world.Rig.DescribeState()}"
            );
        }

        TestContext.Current.TestOutputHelper?.WriteLine(string.Join('\n', timeline));
    }
}
