using System.Globalization;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Assistant.Investigation;

/// <summary>Complaints about wiki (200) and pve1, whose symptom may be guessed wrongly.</summary>
public sealed class ComplaintDiagnosisTests
{
    private const string WikiTarget = "guest/200";
    private const string NodeTarget = "node/pve1";
    private const string Uncertain = "This may not be the cause.";

    private static readonly DateTimeOffset Now = new(2026, 3, 14, 12, 0, 0, TimeSpan.Zero);
    private static readonly NodeFacts Node = new() { Name = "pve1", Cores = 8 };

    private static readonly GuestFacts Wiki = new()
    {
        Vmid = 200,
        Name = "wiki",
        Node = "pve1",
        Type = "ct",
        Config = new Dictionary<string, string> { ["rootfs"] = "local-lvm:vm-200-disk-0,size=8G", ["onboot"] = "1" },
    };

    private static readonly (int, string)[] CleanReboot =
    [
        (20, "systemd-logind[790]: System is rebooting."),
        (20, "systemd[1]: pve-container@200.service: Deactivated successfully."),
        (19, "-- Reboot --"),
        (18, "kernel: Linux version 6.14.8-2-pve"),
    ];

    public static TheoryData<Symptom> Symptoms => [.. Enum.GetValues<Symptom>()];

    [Theory]
    [MemberData(nameof(Symptoms))]
    public void Every_symptom_gets_the_same_measurements_and_finds_a_full_container(Symptom symptom)
    {
        var facts = CreateFacts() with { Guests = [Wiki with { DiskPercent = 100 }] };

        var result = Complain(WikiTarget, symptom, facts);

        Assert.Contains("The root disk of wiki (200) is full.", result.Summary, StringComparison.Ordinal);
        Assert.Equal(Complain(WikiTarget, Symptom.Unspecified, facts).Measurements, result.Measurements);
    }

    [Theory]
    [MemberData(nameof(Symptoms))]
    public void Every_symptom_finds_a_known_error_of_the_node_and_shows_an_unknown_one(Symptom symptom)
    {
        var known = CreateFacts(
            (5, "pmxcfs[9]: [main] crit: Unable to resolve node name 'pve1' to a non-loopback IP address")
        );
        var unknown = CreateFacts((200, "gizmo[1]: warning: spindle 1 is stuck"));

        Assert.Contains("host name", Complain(NodeTarget, symptom, known).Summary, StringComparison.Ordinal);
        Assert.All([NodeTarget, WikiTarget], target =>
            Assert.EndsWith(
                "is stuck",
                Assert.Single(Complain(target, symptom, unknown).Evidence).Text,
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public void A_finding_that_does_not_fit_the_symptom_is_uncertain_and_no_cause_of_an_alert()
    {
        var facts = CreateFacts() with { Nodes = [Node with { ClockOffset = TimeSpan.FromMinutes(11) }] };
        var alert = FaultLocator.Locate(facts, new(), NodeTarget, Symptom.Slow, Now);

        Assert.EndsWith(Uncertain, Complain(NodeTarget, Symptom.Slow, facts).Summary, StringComparison.Ordinal);
        Assert.DoesNotContain(
            Uncertain,
            Complain(NodeTarget, Symptom.Unspecified, facts).Summary,
            StringComparison.Ordinal
        );
        Assert.Null(DiagnosisEngine.Diagnose("lab", NodeTarget, alert, []).Cause);
    }

    [Theory]
    [InlineData(Symptom.Rebooted, Causes.RequestedReboot)]
    [InlineData(Symptom.NodeDown, Causes.RequestedReboot)]
    [InlineData(Symptom.Frozen, null)]
    [InlineData(Symptom.Unreachable, null)]
    [InlineData(Symptom.Unspecified, null)]
    public void A_clean_reboot_explains_only_the_outage_itself(Symptom symptom, string? cause) =>
        Assert.Equal(cause, Complain(NodeTarget, symptom, CreateFacts(CleanReboot)).Cause);

    [Fact]
    public void A_reboot_does_not_explain_why_a_guest_has_not_started_at_boot()
    {
        var facts = CreateFacts(CleanReboot) with { Guests = [Wiki with { Status = "stopped" }] };

        Assert.EndsWith(
            "but has not started.",
            Complain(WikiTarget, Symptom.Stopped, facts).Summary,
            StringComparison.Ordinal
        );
        Assert.Equal(Causes.NoQuorum, Complain(WikiTarget, Symptom.Stopped, facts with { Quorate = false }).Cause);
    }

    [Fact]
    public void A_running_backup_does_not_hide_a_fault()
    {
        var facts = CreateFacts() with
        {
            Guests = [Wiki with { Lock = "backup", DiskPercent = 100 }],
            Tasks = [new("vzdump", "pve1", 200, "root@pam", Now.AddMinutes(-3))],
        };

        Assert.Equal(Causes.StorageFull, Complain(WikiTarget, Symptom.Unspecified, facts).Cause);
    }

    [Theory]
    [InlineData("kernel: INFO: task txg_sync:612 blocked for more than 122 seconds.")]
    [InlineData("systemd[1]: Failed to start pve-cluster.service - The Proxmox VE cluster filesystem.")]
    public void An_effect_is_shown_but_is_no_cause(string line)
    {
        var result = Complain(NodeTarget, Symptom.Unspecified, CreateFacts((4, line), (2, line)));

        Assert.Null(result.Cause);
        Assert.Equal("journal of pve1, 2 times", Assert.Single(result.Evidence).Source);
    }

    [Fact]
    public void The_lines_about_a_guest_come_first_and_a_flood_hides_none()
    {
        var facts = CreateFacts([
            (300, "kernel: veth200i0: gizmo queue overflow"),
            (9, "kernel: veth201i0: gizmo queue overflow"),
            (9, "kernel: vmbr0: port 2(veth200i0) entered disabled state"),
            (9, "kernel: vmbr0: port 2(veth200i0) entered forwarding state"),
            (8, "cron[1]: job done"),
            .. Enumerable.Range(0, 2_000).Select(index => (1, $"gizmo[1]: cannot wind {index}")),
        ]);

        var lines = Complain(WikiTarget, Symptom.Slow, facts).Evidence;

        Assert.Equal(["journal of pve1", "journal of pve1, 2000 times"], lines.Select(line => line.Source));
        Assert.Contains("veth200i0: gizmo", lines[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void An_exhausted_limit_of_the_node_counts_for_its_containers_only()
    {
        var facts = CreateFacts((2, "systemd[1]: Failed to allocate directory watch: Too many open files"));
        var vm = Wiki with
        {
            Type = "vm",
            Config = new Dictionary<string, string> { ["scsi0"] = "local-lvm:vm-200-disk-0" },
        };

        Assert.Contains("inotify", Complain(WikiTarget, Symptom.ServiceDown, facts).Summary, StringComparison.Ordinal);
        Assert.Null(Complain(WikiTarget, Symptom.ServiceDown, facts with { Guests = [vm] }).Cause);
    }

    [Fact]
    public void An_error_of_something_that_a_guest_uses_counts_until_the_guest_is_started_again()
    {
        var facts = CreateFacts((200, "systemd[1]: Failed to allocate directory watch: Too many open files"));
        var restarted = facts with { Guests = [Wiki with { StartedAt = Now.AddHours(-1) }] };

        Assert.Equal(Causes.KnownError, Complain(WikiTarget, Symptom.ServiceDown, facts).Cause);
        Assert.Null(Complain(WikiTarget, Symptom.ServiceDown, restarted).Cause);
    }

    [Theory]
    [InlineData(10, "Snapshot of wiki (200) failed. The error was: gyro failed.")]
    [InlineData(180, "No cause found. Also: Snapshot of wiki (200) failed.")]
    public void An_old_failure_of_a_guest_does_not_explain_its_node(int minutesAgo, string summary)
    {
        var at = Now.AddMinutes(-minutesAgo);
        var task = new TaskFacts("vzsnapshot", "pve1", 200, "root@pam", at) { EndedAt = at, Status = "gyro failed" };

        Assert.Equal(summary, Complain(NodeTarget, Symptom.Unspecified, CreateFacts() with { Tasks = [task] }).Summary);
    }

    [Theory]
    [InlineData(Symptom.Rebooted, 72, Causes.RequestedReboot, Causes.ShareLost, "Past. Now: Present.")]
    [InlineData(Symptom.NodeDown, 2, Causes.RequestedReboot, null, "Past.")]
    [InlineData(Symptom.NodeDown, 2, Causes.RequestedReboot, Causes.ShareLost, "Present. Earlier: Past.")]
    [InlineData(Symptom.NodeDown, 72, Causes.RequestedReboot, null, "Present.")]
    [InlineData(Symptom.NodeDown, 72, Causes.AbruptEnd, Causes.ShareLost, "Present.")]
    [InlineData(Symptom.Frozen, 2, Causes.RequestedReboot, null, "Present.")]
    [InlineData(Symptom.Frozen, 2, Causes.AbruptEnd, null, "Past.")]
    [InlineData(Symptom.Rebooted, 72, null, Causes.ShareLost, "Present.")]
    public void The_last_boot_leads_only_if_it_can_be_meant(
        Symptom symptom,
        int hours,
        string? past,
        string? present,
        string summary
    )
    {
        var result = new DiagnosisResult("lab", NodeTarget, symptom, Now, past, "Past.", "", [], []);

        var combined = DiagnosisCombiner.Combine(
            new("lab", NodeTarget, symptom),
            result,
            result with
            {
                Cause = present,
                Summary = "Present.",
            },
            TimeSpan.FromHours(hours)
        );

        Assert.Equal(summary, combined.Summary);
    }

    private static FaultFacts CreateFacts(params (int MinutesAgo, string Text)[] lines)
    {
        var texts = lines.Select(line =>
            line.Text.StartsWith('-')
                ? line.Text
                : string.Create(
                    CultureInfo.InvariantCulture,
                    $"{Now.AddMinutes(-line.MinutesAgo):MMM dd HH:mm:ss} pve1 {line.Text}"
                )
        );
        return new() { Nodes = [Node with { Journal = JournalEntry.Parse("pve1", texts, Now) }], Guests = [Wiki] };
    }

    private static DiagnosisResult Complain(string target, Symptom symptom, FaultFacts facts) =>
        DiagnosisEngine.Diagnose(
            "lab",
            target,
            FaultLocator.Locate(facts, new(), target, symptom, Now) with
            {
                Complaint = symptom,
            },
            []
        );
}
