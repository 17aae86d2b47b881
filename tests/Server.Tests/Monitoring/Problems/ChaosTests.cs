using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Simulates half an hour of random faults mixed with user actions.</summary>
[Trait(TestLevel.Name, TestLevel.Long)]
[WithWorkers(WorkerGroups.All)]
public sealed class ChaosTests
{
    private static readonly int[] Guests = [101, 102, 104];

    /// <summary>Faults that persist until they are fixed, with the incident that each should cause.</summary>
    private static readonly (string Fault, string Aim, (string, string)[] More, string Incident)[] PersistentFaults =
    [
        ("disk-fill", "nfs", [("to-percent", "97")], $"{AlertKinds.StorageFull} storage/nfs"),
        ("storage-offline", "local", [("node", "pve2")], $"{AlertKinds.StorageOffline} storage/pve2/local"),
        ("zfs-degraded", "pve1", [], $"{AlertKinds.PoolHealth} node/pve1"),
        ("ceph-warn", "cluster", [("health", "HEALTH_ERR")], $"{AlertKinds.PoolHealth} cluster"),
        // The restart of a core service waits for an approval.
        ("service-fail", "pve2", [("service", "pveproxy")], $"{AlertKinds.ServiceFailed} node/pve2"),
        ("stale-lock", "105", [], $"{AlertKinds.StaleLock} guest/105"),
        ("guest-oom-loop", "103", [("seconds", "45")], $"{AlertKinds.GuestFlapping} guest/103"),
    ];

    /// <summary>Set <c>JARVIS_SEEDS</c>, for example to <c>3,7</c>, to reproduce failed runs.</summary>
    public static TheoryData<int> Seeds =>
        Environment.GetEnvironmentVariable("JARVIS_SEEDS") is { Length: > 0 } seeds
            ? [.. seeds.Split(',').Select(s => int.Parse(s, CultureInfo.InvariantCulture))]
            : [.. Enumerable.Range(1, Bench.Long ? 20 : 1)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Open_incidents_match_the_remaining_faults_and_no_fix_runs_without_a_fault(int seed)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: seed % 2 == 0 ? 2 : 1);
        var (random, faults, crashes, timeline) = (
            new Random(seed),
            new HashSet<string>(StringComparer.Ordinal),
            new List<(int Vmid, DateTimeOffset At)>(),
            new List<string>()
        );
        var pendingFaults = new Queue<(string Fault, string Aim, (string, string)[] More, string Incident)>(
            random.GetItems(PersistentFaults, 3).Distinct()
        );
        var expected = pendingFaults.Select(l => l.Incident).Order(StringComparer.Ordinal).ToList();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1));
        for (var end = rig.Now.AddMinutes(30); rig.Now < end; )
        {
            if (random.Next(4) == 0 && pendingFaults.TryDequeue(out var next))
            {
                await InjectAsync(next);
            }
            else
            {
                await DisturbAsync(rig, random, faults, crashes, timeline);
            }

            await rig.AdvanceAsync(TimeSpan.FromSeconds(random.Next(30, 150)), 2);
        }

        foreach (var remaining in pendingFaults)
        {
            await InjectAsync(remaining);
        }

        await rig.AdvanceAsync(TimeSpan.FromMinutes(25), 2);

        var report = $"seed {seed}: {string.Join("; ", timeline)}; {rig.DescribeState()}";
        // If the leaking guest had a memory alert when it crashed for the last time, that stays open as not checked.
        if (rig.Alerts.Active.Any(a => a is { Kind: AlertKinds.Memory, Target: "guest/103", IsNotChecked: true }))
        {
            Assert.Equal(GuestStatus.Stopped, rig.Snapshot.Guest(103)?.Status);
            expected = [.. expected.Append($"{AlertKinds.Memory} guest/103").Order(StringComparer.Ordinal)];
        }

        Assert.True(
            expected.SequenceEqual(
                rig.Incidents.Open.Select(i => $"{i.Kind} {i.Target}").Order(StringComparer.Ordinal)
            ),
            $"Expected {string.Join(", ", expected)}. {report}"
        );
        Assert.All(rig.ListIncidents(), i =>
            Assert.True(faults.Contains(i.Target), $"{i.Target} without a fault. {report}")
        );
        var incidents = rig.ListIncidents().Select(i => i.Id).ToHashSet();
        foreach (var tool in rig.Cluster.Server.Services.GetServices<Runbook>().Select(r => r.Tool).Distinct())
        {
            Assert.All(await rig.GetToolCallersAsync(tool), actor => Assert.Contains(actor.Split(':')[^1], incidents));
        }

        Assert.DoesNotContain(rig.Cluster.Server.Log.All, l =>
            l.StartsWith("Error Jarvis.", StringComparison.Ordinal)
            || l.StartsWith("Critical ", StringComparison.Ordinal)
        );

        async Task InjectAsync((string Fault, string Aim, (string, string)[] More, string Incident) fault)
        {
            await rig.FaultAsync(fault.Fault, fault.Aim, fault.More);
            faults.Add(fault.Incident.Split(' ')[1]);
            timeline.Add($"{rig.Now:HH:mm:ss} {fault.Fault} {fault.Aim}");
        }
    }

    private static async Task DisturbAsync(
        RemediationRig rig,
        Random random,
        HashSet<string> faults,
        List<(int Vmid, DateTimeOffset At)> crashes,
        List<string> timeline
    )
    {
        var snapshot = rig.Snapshot;
        var vmid = Guests[random.Next(Guests.Length)];
        var guest = snapshot.Guest(vmid)!;
        var kind = guest.Type is GuestType.Vm ? "qemu" : "lxc";
        switch (random.Next(7))
        {
            // A third crash within ten minutes would be a crash loop, which persists.
            case 0
            or 1
                when guest.Status is GuestStatus.Running
                    && crashes.Count(c => c.Vmid == vmid && rig.Now - c.At < TimeSpan.FromMinutes(12)) < 2:
                crashes.Add((vmid, rig.Now));
                await rig.FaultAsync("guest-crash", vmid.ToString(CultureInfo.InvariantCulture));
                faults.Add($"guest/{vmid}");
                timeline.Add($"{rig.Now:HH:mm:ss} {vmid} crashes");
                break;
            case 2 when snapshot.View.Nodes.All(n => n.Status is NodeStatus.Online):
                await rig.FaultAsync("node-off", "pve3");
                faults.Add("node/pve3");
                timeline.Add($"{rig.Now:HH:mm:ss} pve3 loses power");
                break;
            case 3
                when guest.Status is GuestStatus.Running && snapshot.Node(guest.Node) is { Status: NodeStatus.Online }:
                // A user's action is not a fault.
                await rig.Tools.PostToProxmoxAsync($"/nodes/{guest.Node}/{kind}/{vmid}/status/stop");
                timeline.Add($"{rig.Now:HH:mm:ss} a user stops {vmid}");
                break;
            case 4
                when guest.Status is GuestStatus.Stopped && snapshot.Node(guest.Node) is { Status: NodeStatus.Online }:
                await rig.Tools.PostToProxmoxAsync($"/nodes/{guest.Node}/{kind}/{vmid}/status/start");
                timeline.Add($"{rig.Now:HH:mm:ss} a user starts {vmid}");
                break;
            case 5:
                var errorFault = await rig.FaultAsync("errors", "*", ("status", "503"), ("probability", "0.5"));
                await rig.AdvanceAsync(TimeSpan.FromSeconds(20));
                await rig.RemoveFaultAsync(errorFault);
                timeline.Add($"{rig.Now:HH:mm:ss} half of all requests fail for 20 s");
                break;
            case 6:
                // Shorter than the timeout of a node's watchdog.
                var quorumFault = await rig.FaultAsync("quorum-lost", "cluster");
                faults.Add("cluster");
                await rig.AdvanceAsync(TimeSpan.FromSeconds(30));
                await rig.RemoveFaultAsync(quorumFault);
                timeline.Add($"{rig.Now:HH:mm:ss} quorum was lost for 30 s");
                break;
        }
    }
}
