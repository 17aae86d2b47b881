using System.Collections.Frozen;

namespace Jarvis.Simulator.Engine;

/// <summary>A node's operating system: packages, services, description and clock.</summary>
internal sealed class HostService(VirtualCluster cluster)
{
    private static readonly FrozenSet<string> EssentialServices = ["pveproxy", "pvedaemon", "pve-cluster"];

    /// <summary>Simulates apt-get update, which adds newly published packages to the list of updates.</summary>
    public string RefreshUpdates(string nodeName, string user)
    {
        var node = cluster.GetLiveNode(nodeName);
        return cluster.Tasks.Launch(node, "aptupdate", "", user, run =>
        {
            run.Log("starting apt-get update");
            run.Log("Hit:1 http://deb.debian.org/debian trixie InRelease");
            run.Log("Hit:2 http://security.debian.org/debian-security trixie-security InRelease");
            run.After(cluster.Random.NextDuration(2, 7), () =>
            {
                if (
                    node.SubscriptionStatus != "active"
                    && node.Repositories.Find(r => r.IsEnabled && r.IsEnterprise) is { } denied
                )
                {
                    run.Log(
                        $"E: Failed to fetch {denied.Uri}/dists/trixie/InRelease  401  Unauthorized [IP: 192.0.2.36 443]"
                    );
                    run.Fail("command 'apt-get update' failed: exit code 100");
                    return;
                }

                run.Log("Get:3 http://download.proxmox.com/debian/pve trixie InRelease [2,768 B]");
                run.Log("Reading package lists...");
                node.Updates.AddRange(node.UndiscoveredUpdates);
                node.UndiscoveredUpdates.Clear();
                run.Complete();
            });
        });
    }

    public VirtualService GetService(string nodeName, string name) =>
        cluster.GetLiveNode(nodeName).Services.Find(s => s.Name == name)
        ?? throw PveException.InvalidParameter(
            "service",
            $"value '{name}' does not have a value in the enumeration "
                + $"'{string.Join(", ", cluster.GetNode(nodeName).Services.Select(s => s.Name))}'"
        );

    /// <summary>start, stop, restart or reload.</summary>
    public string RunServiceCommand(string nodeName, string name, string command, string user)
    {
        var service = GetService(nodeName, name);
        if (command == "stop" && EssentialServices.Contains(name))
        {
            throw PveException.Failed("refusing to stop essential service!");
        }

        return cluster.Tasks.Launch(cluster.GetLiveNode(nodeName), "srv" + command, name, user, run =>
        {
            if (service.UnitState is "not-found" or "masked")
            {
                throw PveException.Failed($"command 'systemctl {command} {name}' failed: exit code 5");
            }

            run.After(cluster.Random.NextDuration(.3, 1.8), () =>
            {
                (service.State, service.ActiveState) = command == "stop" ? ("dead", "inactive") : ("running", "active");
                cluster.Journal.Write(
                    cluster.GetNode(nodeName),
                    "systemd",
                    $"{(command == "stop" ? "Stopped" : "Started")} {name}.service - {service.Description}."
                );
                if (name == "pvestatd" && command != "stop")
                {
                    cluster.Faults.Discard("pvestatd-stalled", nodeName);
                }

                if (name == "postfix" && command != "stop")
                {
                    // Before version 9, the daemon runs in an instance unit.
                    cluster.Journal.Write(
                        cluster.GetNode(nodeName),
                        cluster.Release.Major >= 9 ? "postfix" : "postfix@-",
                        "daemon started"
                    );
                }

                run.Complete();
            });
        });
    }

    /// <summary>Sets a node's description, as /nodes/{node}/config does.</summary>
    public void UpdateNode(string nodeName, string? description)
    {
        cluster.Quorum.Require(nodeName);
        cluster.GetLiveNode(nodeName).Description = description;
    }

    /// <summary>Returns the time on the node's own clock, including any offset.</summary>
    public DateTimeOffset GetNodeTime(VirtualNode node) => cluster.Now + node.ClockOffset;
}
