using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Simulator;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class PatrolTests
{
    internal const string Hang = "e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:";
    private static readonly TimeSpan Pass = TimeSpan.FromMinutes(5);

    [Fact]
    public async Task A_journal_error_is_reported_from_its_minimum_count_until_it_stops()
    {
        await using var lab = await CheckHarness.StartAsync();
        Assert.Empty(await PatrolAsync(lab));

        // Reads overlap, and must count these lines once.
        await WriteAsync(lab.Simulator, Hang, times: 2);
        Assert.Empty(await PatrolAsync(lab, TimeSpan.FromMinutes(1)));
        Assert.Empty(await PatrolAsync(lab, TimeSpan.FromMinutes(1)));
        await WriteAsync(lab.Simulator, Hang, times: 1);

        var alert = Assert.Single(await PatrolAsync(lab));
        Assert.Equal(("node/pve2", AlertSeverity.Critical), (alert.Target, alert.Severity));
        Assert.Contains("eno1", Evidence.FindCause(alert.Evidence), StringComparison.Ordinal);
        Assert.Single(await PatrolAsync(lab, JournalPatrol.QuietPeriod - Pass));
        Assert.Empty(await PatrolAsync(lab));
        Assert.Empty(lab.Get<UnknownErrorTracker>().ListRepeated(lab.Cluster));
    }

    [Fact]
    public async Task Identical_lines_of_one_second_all_count_if_a_read_falls_between_them()
    {
        await using var lab = await CheckHarness.StartAsync();
        await WriteAsync(lab.Simulator, Hang, times: 1);
        Assert.DoesNotContain(await lab.RunRoutineAsync(), alert => alert.Kind is JournalPatrol.Kind);

        await WriteAsync(lab.Simulator, Hang, times: 2);

        Assert.Equal("node/pve2", Assert.Single(await PatrolAsync(lab)).Target);
    }

    [Fact]
    public async Task A_further_error_has_its_own_alert_and_ends_an_acknowledgement()
    {
        await using var lab = await CheckHarness.StartAsync();
        await WriteAsync(lab.Simulator, Hang, times: 3);
        await ReconcileAsync();
        var alerts = lab.Get<AlertStore>();
        var id = Assert.Single(alerts.Active).Id;
        await alerts.ChangeAsync(id, a => a with { AcknowledgedBy = "admin" }, "admin", CheckHarness.Cancellation);

        await WriteAsync(lab.Simulator, Hang, times: 3);
        await ReconcileAsync();
        Assert.Equal("admin", alerts.FindActive(id)!.AcknowledgedBy);

        await WriteAsync(lab.Simulator, Hang.Replace("eno1", "eno2", StringComparison.Ordinal), times: 3);
        await ReconcileAsync();
        Assert.Null(alerts.FindActive(id)!.AcknowledgedBy);
        var further = Assert.Single(alerts.Active, alert => alert.Id != id);
        Assert.Equal((id, true), (further.ProblemId, further.IsFurtherFault));
        Assert.Contains(further.Evidence, item => item.Value.Contains("eno2", StringComparison.Ordinal));

        async Task ReconcileAsync() =>
            await lab.Get<AlertReconciler>()
                .ReconcileAsync(
                    lab.Cluster.Key,
                    new HashSet<string> { JournalPatrol.Kind },
                    await PatrolAsync(lab),
                    CheckHarness.Cancellation
                );
    }

    [Fact]
    public async Task Disks_that_fail_together_are_named_and_do_not_hide_another_error()
    {
        await using var lab = await CheckHarness.StartAsync();
        foreach (var disk in (string[])["sda1", "sdb1", "sdc1", "sdd1"])
        {
            await WriteAsync(lab.Simulator, $"md/raid1:md0: Disk failure on {disk}, disabling device.", times: 1);
        }

        await WriteAsync(lab.Simulator, "Write-error on swap-device (251:0:16318728)", times: 3);
        await PatrolAsync(lab);

        var alerts = await PatrolAsync(lab);
        Assert.Single(alerts, alert => alert.Summary.Contains("Swap cannot be written", StringComparison.Ordinal));
        Assert.Single(alerts, alert => alert.Evidence[0].Value.Contains("sda1", StringComparison.Ordinal));
        Assert.Single(alerts, alert => alert.Evidence[0].Value.Contains("sdb1", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("sshd[7]: Invalid user Kernel BUG at from 192.0.2.9", "sshd[7]:")]
    [InlineData("sshd-session[7]: Invalid user Kernel BUG at", "sshd-session[7]:")]
    [InlineData("postfix/smtpd[7]: warning: Kernel BUG at", "postfix/smtpd[7]:")]
    [InlineData(
        "pvedaemon[7]: authentication failure; rhost=192.0.2.9 user=Kernel BUG at@pam msg=no",
        "pvedaemon[7]: authentication failure; rhost=192.0.2.9"
    )]
    [InlineData("kernel: Kernel BUG at mm/slub.c:4", "kernel: Kernel BUG at mm/slub.c:4")]
    public void Text_that_a_remote_client_chooses_is_not_matched(string message, string kept) =>
        Assert.Equal($"Mar 14 03:12:40 pve2 {kept}", RemoteText.Remove($"Mar 14 03:12:40 pve2 {message}"));

    [Fact]
    public async Task A_custom_entry_is_reported_unless_another_alert_covers_it()
    {
        await using var lab = await CheckHarness.StartAsync();
        await File.WriteAllTextAsync(
            lab.Get<DataFolder>().File(UserEntryFile.DefaultName),
            """
            - id: widget
              pattern: widget jammed
              appliesTo: [journal]
              cause: The widget is jammed.
              nextStep: Free it.
              severity: warning
              coveredBy: [disk-health]
              sample: widget jammed
            """,
            CheckHarness.Cancellation
        );
        await WriteAsync(lab.Simulator, "widget jammed", times: 1);
        Assert.Empty(await PatrolAsync(lab));
        Assert.Single(await PatrolAsync(lab));

        await RaiseAsync(lab, AlertKinds.DiskHealth, "node/pve2");

        Assert.Empty(await PatrolAsync(lab));
    }

    [Fact]
    public async Task A_failed_task_is_reported_if_its_error_is_known_until_it_succeeds()
    {
        await using var lab = await CheckHarness.StartAsync();
        RunTask(lab.Simulator, "qmigrate", "migration aborted", "ERROR: Host key verification failed.");
        RunTask(lab.Simulator, "qmclone", "the widget is jammed");
        RunTask(lab.Simulator, "aptupdate", "E: Failed to fetch https://enterprise.proxmox.com/x 401 Unauthorized");
        Assert.Empty(await PatrolAsync(lab, TimeSpan.FromMinutes(1)));

        var alert = Assert.Single(await PatrolAsync(lab));
        Assert.Equal((TaskPatrol.Kind, "guest/102"), alert.Key);
        Assert.StartsWith("Migration of db (102) from pve2 failed: ", alert.Summary, StringComparison.Ordinal);
        Assert.Contains("host key", Evidence.FindCause(alert.Evidence), StringComparison.Ordinal);

        await RaiseAsync(lab, AlertKinds.StaleLock, "guest/102");
        Assert.Equal((AlertKinds.StaleLock, "guest/102"), Assert.Single(await PatrolAsync(lab)).Parent);

        RunTask(lab.Simulator, "qmigrate", null);
        Assert.Empty(await PatrolAsync(lab));
    }

    [Fact]
    public async Task Problems_and_notifications_have_the_cause_the_step_and_the_fix_and_survive_a_restart()
    {
        await using var webhook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 2);
        var channel = new
        {
            kind = "webhook",
            name = "Hook",
            values = new { url = webhook.Address },
        };
        await rig.SendAsync(HttpMethod.Post, "/api/notifications/channels", channel);
        await WriteAsync(rig.Simulator, Hang, times: 3);
        RunTask(rig.Simulator, "qmigrate", "VM is locked (backup)");

        await rig.WaitUntilAsync(() => rig.Alerts.Active.Count == 2, "both alerts", step: 5);
        await rig.WaitUntilAsync(
            () => WasSent("Cause: The Intel") && WasSent("ethtool -K eno1"),
            "the message",
            step: 5
        );
        var alerts = rig.Alerts.Active.Select(alert => alert.Id).ToList();
        await rig.RestartAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), step: 5);

        Assert.Equal(alerts, rig.Alerts.Active.Select(alert => alert.Id));
        var problems = (await rig.SendAsync(HttpMethod.Get, "/api/problems"))
            .GetProperty("items")
            .EnumerateArray()
            .ToDictionary(problem => problem.GetProperty("kind").ToString());
        Assert.Contains("eno1 hung", Read(problems[JournalPatrol.Kind], "cause"), StringComparison.Ordinal);
        Assert.Contains(
            "ethtool",
            Read(problems[JournalPatrol.Kind].GetProperty("fix"), "advice"),
            StringComparison.Ordinal
        );
        var offer = Assert.Single(problems[TaskPatrol.Kind].GetProperty("fix").GetProperty("offers").EnumerateArray());
        Assert.Equal(("unlock_guest", """{"guest":102}"""), (Read(offer, "tool"), Read(offer, "arguments")));

        bool WasSent(string text) =>
            webhook.Requests.Any(request => request.Body!.ToJsonString().Contains(text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_failed_backup_is_explained_from_the_guests_part_of_the_log()
    {
        await using var lab = await CheckHarness.StartAsync();
        RunTask(
            lab.Simulator,
            "vzdump",
            "job errors",
            "INFO: starting new backup job: vzdump 102 --storage nfs",
            "INFO: Starting Backup of VM 102 (qemu)",
            "INFO: tar: /mnt/pve/nfs/dump/vzdump-lxc-102-2026_01_10-02_00_01.tmp: Cannot open: Permission denied",
            "ERROR: Backup of VM 102 failed - command 'tar' failed: exit code 2"
        );
        await lab.AdvanceAsync(CheckHarness.ListCycle);

        var alert = Assert.Single(await lab.RunRoutineAsync(), c => c.Key == (AlertKinds.BackupFailed, "guest/102"));

        Assert.Contains("unprivileged", Evidence.FindCause(alert.Evidence), StringComparison.Ordinal);
        Assert.Contains(alert.Evidence, item => item.Value.Contains("Cannot open", StringComparison.Ordinal));
    }

    internal static async Task WriteAsync(SimulatorHost simulator, string text, int times)
    {
        for (var i = 0; i < times; i++)
        {
            var parameters = new Dictionary<string, string> { ["text"] = text };
            await simulator.AddFaultAsync("journal-line", "pve2", parameters, CheckHarness.Cancellation);
        }
    }

    /// <summary>Runs a task for db (102) as a Proxmox user, and returns its UPID.</summary>
    internal static string RunTask(SimulatorHost simulator, string type, string? error, params string[] log) =>
        simulator.Cluster.Read(cluster => cluster.Tasks.Launch(cluster.Nodes["pve2"], type, "102", "alice@pve", run =>
            {
                Array.ForEach(log, run.Log);
                if (error is null)
                {
                    run.Complete();
                }
                else
                {
                    run.Fail(error);
                }
            }));

    private static Task RaiseAsync(CheckHarness lab, string kind, string target) =>
        lab.Get<AlertReconciler>()
            .ReconcileAsync(
                lab.Cluster.Key,
                new HashSet<string> { kind },
                [new(kind, target, "pve2", target, AlertSeverity.Warning, "Something is wrong.", [])],
                CheckHarness.Cancellation
            );

    private static string? Read(JsonElement element, string name) => element.GetProperty(name).GetString();

    private static async Task<List<AlertCondition>> PatrolAsync(CheckHarness lab, TimeSpan? after = null)
    {
        await lab.AdvanceAsync(after ?? Pass);
        return [.. (await lab.RunRoutineAsync()).Where(c => c.Kind is JournalPatrol.Kind or TaskPatrol.Kind)];
    }
}
