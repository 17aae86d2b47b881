using Jarvis.Simulator;
using Jarvis.Simulator.Engine;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>Reads a simulated three-node cluster directly, so that tests do not judge Jarvis by its own records.</summary>
internal static class SimulatedState
{
    /// <summary>Everything that an outage must leave as it was.</summary>
    public static List<string> Describe(SimulatorHost simulator) =>
        simulator.Cluster.Read<List<string>>(cluster =>
            [
                .. cluster.Nodes.Values.Select(node => $"{node.Name} {node.Power}"),
                .. cluster.Guests.Values.Select(guest =>
                    $"{guest.VmId} on {guest.Node}, running {guest.Running}, at boot {guest.Onboot}"
                ),
                .. cluster.Ha.Resources.Values.Select(resource => $"{resource.Sid} {resource.RequestedState}"),
                $"HA {cluster.HaArm.State}",
                $"Ceph flags: {string.Join(',', cluster.Ceph.Flags)}",
            ]
        );

    public static bool IsAllOff(SimulatorHost simulator) =>
        simulator.Cluster.Read(cluster => cluster.Nodes.Values.All(node => node.Power is NodePower.Off));

    public static bool IsRunning(SimulatorHost simulator, int vmid) =>
        simulator.Cluster.Read(cluster => cluster.Guests[vmid].Running);

    /// <summary>The subjects of these changes, oldest first.</summary>
    public static List<string> List(SimulatorHost simulator, params PowerChange[] changes) =>
        simulator.Cluster.Read(cluster =>
            cluster
                .PowerLog.Entries.Where(entry => changes.Contains(entry.Change))
                .Select(entry => entry.Subject)
                .ToList()
        );

    public static void AssertNothingWasLost(SimulatorHost simulator) =>
        Assert.Empty(List(simulator, PowerChange.NodeFenced, PowerChange.NodeLostPower, PowerChange.GuestKilled));

    /// <summary>dns (101) has a start order, so it stops after the other guests, and before any node.</summary>
    public static void AssertShutDownInOrder(SimulatorHost simulator)
    {
        var order = List(simulator, PowerChange.GuestStopped, PowerChange.NodeShutDown);
        Assert.Equal(["100", "102", "103", "104"], order.Take(4).Order(StringComparer.Ordinal));
        Assert.Equal("101", order[4]);
        Assert.Equal(["pve1", "pve2", "pve3"], order.Skip(5).Order(StringComparer.Ordinal));
        Assert.Contains("Ceph flags: noout", Describe(simulator));
        AssertNothingWasLost(simulator);
    }

    /// <summary>Adds Ceph, and gives the stopped guest 105 "Start at boot", which must not start it.</summary>
    public static async Task PrepareAsync(SimulatorHost simulator)
    {
        await simulator.AddFaultAsync("ceph", "cluster", null, TestContext.Current.CancellationToken);
        Configure(simulator, 105, "onboot", "1");
    }

    public static void Configure(SimulatorHost simulator, int vmid, string name, string value)
    {
        var cluster = simulator.Cluster;
        using var scope = cluster.Enter();
        cluster.Configs.Update(cluster.FindGuest(vmid)!, new Dictionary<string, string> { [name] = value });
    }

    /// <summary>Cuts the power of all nodes, as an empty battery would.</summary>
    public static void LosePower(SimulatorHost simulator)
    {
        var cluster = simulator.Cluster;
        using var scope = cluster.Enter();
        foreach (var node in cluster.Nodes.Values)
        {
            cluster.NodeLifecycle.LosePower(node);
        }
    }

    /// <summary>Presses the power button of nodes, as a user or the firmware would.</summary>
    public static void Boot(SimulatorHost simulator, params string[] nodes)
    {
        var cluster = simulator.Cluster;
        using var scope = cluster.Enter();
        foreach (var node in nodes)
        {
            cluster.NodeLifecycle.Boot(cluster.Nodes[node]);
        }
    }

    /// <summary>Returns the UPID of the console's task, which ends after a minute.</summary>
    public static string OpenNodeConsole(SimulatorHost simulator, string node, string user)
    {
        var cluster = simulator.Cluster;
        using var scope = cluster.Enter();
        return cluster.Tasks.Launch(cluster.Nodes[node], "vncshell", "", user, run =>
            run.After(TimeSpan.FromMinutes(1), () => run.Complete())
        );
    }
}
