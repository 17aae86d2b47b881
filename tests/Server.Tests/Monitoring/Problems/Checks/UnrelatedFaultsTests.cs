using Jarvis.Assistant.Investigation;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Combines faults of one node that have nothing to do with each other. Each must look as it does alone.</summary>
public sealed class UnrelatedFaultsTests
{
    private const int Pairs = 12;
    private const int Seed = 7;
    private const string DiskError =
        "I/O error, dev sdd, sector 2000000 op 0x0:(READ) flags 0x800 phys_seg 1 prio class 2";

    /// <summary>Faults with the same <c>Device</c> are related, and are not combined.</summary>
    private static readonly TestFault[] Faults =
    [
        new("tank", "pool-health", "node/pve1", "of ZFS pool tank", "zfs-degraded", "pve1", ("pool", "tank")),
        new(
            "tank",
            "storage-full",
            "storage/pve1/tank",
            "reserved, not written",
            "disk-fill",
            "tank",
            ("node", "pve1"),
            ("to-percent", "97"),
            ("reserved", "1")
        ),
        new("nvme", "disk-health", "node/pve1", "/dev/nvme0n1", "smart-fail", "pve1", ("disk", "/dev/nvme0n1")),
        new(
            "thin",
            "storage-full",
            "storage/pve1/local-lvm",
            "ran out of data space",
            "disk-fill",
            "local-lvm",
            ("node", "pve1"),
            ("to-percent", "100"),
            ("gib-per-hour", "5000")
        ),
        new(
            "thin",
            "thin-metadata-full",
            "node/pve1",
            "pve/data is running out of metadata",
            "thin-metadata",
            "local-lvm",
            ("node", "pve1")
        ),
        new("sdd", "journal-error", "node/pve1", "The disk sdd failed", "journal-line", "pve1", ("text", DiskError)),
        new("nfs", "storage-offline", "storage/nfs", "nfs", "storage-offline", "nfs"),
    ];

    [Fact]
    public async Task Neither_fault_of_a_pair_changes_the_cause_of_the_other_or_hides_its_alert()
    {
        var pairs = (
            from a in Faults.Index()
            from b in Faults.Skip(a.Index + 1)
            where a.Item.Device != b.Device
            select (a.Item, b)
        ).ToArray();
        new Random(Seed).Shuffle(pairs);
        Dictionary<TestFault, string> alone = [];
        foreach (var fault in Faults)
        {
            alone[fault] = (await ObserveAsync(fault))[0];
            Assert.Contains(fault.Expected, alone[fault], StringComparison.Ordinal);
        }

        foreach (var (first, second) in pairs.Take(Pairs))
        {
            Assert.Equal([alone[first], alone[second]], await ObserveAsync(first, second));
        }
    }

    /// <summary>Returns the cause and advice of each fault's alert and diagnosis.</summary>
    private static async Task<List<string>> ObserveAsync(params TestFault[] faults)
    {
        await using var lab = await CheckHarness.StartAsync();
        foreach (var fault in faults)
        {
            for (var count = 0; count < (fault.Kind is "journal-line" ? 6 : 1); count++)
            {
                await lab.FaultAsync(fault.Kind, fault.FaultTarget, fault.Parameters);
            }
        }

        await lab.AdvanceAsync(CheckHarness.ListCycle);
        await lab.RunBackgroundAsync();
        await lab.RunRoutineAsync();
        await lab.AdvanceAsync(TimeSpan.FromMinutes(5));
        List<AlertCondition> conditions = [.. await lab.RunRoutineAsync(), .. lab.EvaluateThresholds()];
        List<string> seen = [];
        foreach (var fault in faults)
        {
            var alert = Assert.Single(conditions, c => c.Key == (fault.Alert, fault.Target));
            var text = $"{Evidence.FindCause(alert.Evidence)} {Evidence.Find(alert.Evidence, EvidenceKind.Advice)}";
            if (Symptoms.FromAlertKind(fault.Alert) is { } symptom)
            {
                var request = new DiagnosisRequest("lab1", fault.Target, symptom)
                {
                    Subject = Symptoms.GetSubject(fault.Alert),
                };
                var result = await lab.Tools.WithClockAsync(
                    lab.Get<DiagnosisService>().DiagnoseAsync(request, CheckHarness.Cancellation)
                );
                text += $" {result.Cause}: {result.Summary} {result.NextStep}";
            }

            seen.Add($"{fault.Kind}: {text}");
        }

        return seen;
    }

    private sealed record TestFault(
        string Device,
        string Alert,
        string Target,
        string Expected,
        string Kind,
        string FaultTarget,
        params (string, string)[] Parameters
    );
}
