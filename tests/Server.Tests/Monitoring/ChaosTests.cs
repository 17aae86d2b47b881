using System.Globalization;
using Jarvis.Server.Cluster;
using Jarvis.Server.Monitoring;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring;

/// <summary>Half an hour in which things go wrong at random, and people do things beside.</summary>
[Trait(TestLevel.Name, TestLevel.Long)]
public sealed class ChaosTests
{
    private static readonly int[] Guests = [101, 102, 104];

    /// <summary>What stays until somebody mends it, and the incident that it is.</summary>
    private static readonly (string Fault, string Aim, (string, string)[] More, string Incident)[] Lasting =
    [
        ("disk-fill", "nfs", [("to-percent", "97")], $"{Kinds.StorageFull} storage/nfs"),
        ("storage-offline", "local", [("node", "pve2")], $"{Kinds.StorageOffline} storage/pve2/local"),
        ("zfs-degraded", "pve1", [], $"{Kinds.PoolHealth} node/pve1"),
        ("ceph-warn", "cluster", [("health", "HEALTH_ERR")], $"{Kinds.PoolHealth} cluster"),
        ("service-fail", "pve2", [], $"{Kinds.ServiceFailed} node/pve2"),
        ("stale-lock", "105", [], $"{Kinds.StaleLock} guest/105"),
        ("guest-oom-loop", "103", [("seconds", "45")], $"{Kinds.GuestFlapping} guest/103"),
    ];

    /// <summary>Those that <c>JARVIS_SEEDS</c> names, as <c>3,7</c>: a story that went wrong is told again.</summary>
    public static TheoryData<int> Seeds =>
        Environment.GetEnvironmentVariable("JARVIS_SEEDS") is { Length: > 0 } some
            ? [.. some.Split(',').Select(s => int.Parse(s, CultureInfo.InvariantCulture))]
            : [.. Enumerable.Range(1, Bench.Long ? 20 : 1)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task What_is_open_at_the_end_is_what_is_wrong_and_nothing_was_done_without_a_fault(int seed)
    {
        await using var rig = await CureRig.StartAsync(labs: seed % 2 == 0 ? 2 : 1);
        var (dice, faults, crashes, said) = (
            new Random(seed),
            new HashSet<string>(StringComparer.Ordinal),
            new List<(int Vmid, DateTimeOffset At)>(),
            new List<string>()
        );
        var lasting = new Queue<(string Fault, string Aim, (string, string)[] More, string Incident)>(
            dice.GetItems(Lasting, 3).Distinct()
        );
        var expected = lasting.Select(l => l.Incident).Order(StringComparer.Ordinal).ToList();
        await rig.PassAsync(TimeSpan.FromMinutes(1));
        for (var end = rig.Now.AddMinutes(30); rig.Now < end; )
        {
            if (dice.Next(4) == 0 && lasting.TryDequeue(out var next))
            {
                await BeginAsync(next);
            }
            else
            {
                await DisturbAsync(rig, dice, faults, crashes, said);
            }

            await rig.PassAsync(TimeSpan.FromSeconds(dice.Next(30, 150)), 2);
        }

        foreach (var rest in lasting)
        {
            await BeginAsync(rest);
        }

        await rig.PassAsync(TimeSpan.FromMinutes(25), 2);

        var story = $"seed {seed}: {string.Join("; ", said)}; {rig.Told()}";
        Assert.True(
            expected.SequenceEqual(
                rig.Incidents.Open.Select(i => $"{i.Kind} {i.Target}").Order(StringComparer.Ordinal)
            ),
            $"Expected {string.Join(", ", expected)}. {story}"
        );
        Assert.All(rig.All(), i => Assert.True(faults.Contains(i.Target), $"{i.Target} without a fault. {story}"));
        var incidents = rig.All().Select(i => i.Id).ToHashSet();
        foreach (var tool in rig.Cluster.Server.Services.GetServices<Runbook>().Select(r => r.Tool).Distinct())
        {
            Assert.All(await rig.DeedsAsync(tool), by => Assert.Contains(by.Split(':')[^1], incidents));
        }

        Assert.DoesNotContain(rig.Cluster.Server.Log.All, l =>
            l.StartsWith("Error Jarvis.", StringComparison.Ordinal)
            || l.StartsWith("Critical ", StringComparison.Ordinal)
        );

        async Task BeginAsync((string Fault, string Aim, (string, string)[] More, string Incident) fault)
        {
            await rig.FaultAsync(fault.Fault, fault.Aim, fault.More);
            faults.Add(fault.Incident.Split(' ')[1]);
            said.Add($"{rig.Now:HH:mm:ss} {fault.Fault} {fault.Aim}");
        }
    }

    private static async Task DisturbAsync(
        CureRig rig,
        Random dice,
        HashSet<string> faults,
        List<(int Vmid, DateTimeOffset At)> crashes,
        List<string> said
    )
    {
        var now = rig.Seen;
        var vmid = Guests[dice.Next(Guests.Length)];
        var guest = now.Guest(vmid)!;
        var kind = guest.Type is GuestType.Vm ? "qemu" : "lxc";
        switch (dice.Next(7))
        {
            // A third crash within ten minutes would be a loop, which lasts.
            case 0
            or 1
                when guest.Status is GuestStatus.Running
                    && crashes.Count(c => c.Vmid == vmid && rig.Now - c.At < TimeSpan.FromMinutes(12)) < 2:
                crashes.Add((vmid, rig.Now));
                await rig.FaultAsync("guest-crash", vmid.ToString(CultureInfo.InvariantCulture));
                faults.Add($"guest/{vmid}");
                said.Add($"{rig.Now:HH:mm:ss} {vmid} crashes");
                break;
            case 2 when now.View.Nodes.All(n => n.Status is NodeStatus.Online):
                await rig.FaultAsync("node-off", "pve3");
                faults.Add("node/pve3");
                said.Add($"{rig.Now:HH:mm:ss} pve3 loses its power");
                break;
            case 3 when guest.Status is GuestStatus.Running && now.Node(guest.Node) is { Status: NodeStatus.Online }:
                // What a person does is no fault.
                await rig.Tools.PostAsync($"/nodes/{guest.Node}/{kind}/{vmid}/status/stop");
                said.Add($"{rig.Now:HH:mm:ss} {vmid} is stopped");
                break;
            case 4 when guest.Status is GuestStatus.Stopped && now.Node(guest.Node) is { Status: NodeStatus.Online }:
                await rig.Tools.PostAsync($"/nodes/{guest.Node}/{kind}/{vmid}/status/start");
                said.Add($"{rig.Now:HH:mm:ss} {vmid} is started");
                break;
            case 5:
                var slow = await rig.FaultAsync("errors", "*", ("status", "503"), ("probability", "0.5"));
                await rig.PassAsync(TimeSpan.FromSeconds(20));
                await rig.EndAsync(slow);
                said.Add($"{rig.Now:HH:mm:ss} half of all answers fail for 20 s");
                break;
            case 6:
                // Shorter than the patience of a node's watchdog.
                var lost = await rig.FaultAsync("quorum-lost", "cluster");
                faults.Add("cluster");
                await rig.PassAsync(TimeSpan.FromSeconds(30));
                await rig.EndAsync(lost);
                said.Add($"{rig.Now:HH:mm:ss} quorum was lost for 30 s");
                break;
        }
    }
}
