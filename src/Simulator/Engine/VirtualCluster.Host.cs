using System.Collections.Frozen;
using Jarvis.Simulator.Engine.Nodes;

namespace Jarvis.Simulator.Engine;

internal sealed partial class VirtualCluster
{
    private static readonly FrozenSet<string> EssentialServices = ["pveproxy", "pvedaemon", "pve-cluster"];

    /// <summary>Simulates apt-get update, which adds newly published packages to the list of updates.</summary>
    public string RefreshUpdates(string nodeName, string user)
    {
        var node = GetLiveNode(nodeName);
        return LaunchTask(node, "aptupdate", "", user, run =>
        {
            run.Log("starting apt-get update");
            run.Log("Hit:1 http://deb.debian.org/debian trixie InRelease");
            run.Log("Hit:2 http://security.debian.org/debian-security trixie-security InRelease");
            run.After(random.NextDuration(2, 7), () =>
            {
                run.Log("Get:3 http://download.proxmox.com/debian/pve trixie InRelease [2,768 B]");
                run.Log("Reading package lists...");
                node.Updates.AddRange(node.UndiscoveredUpdates);
                node.UndiscoveredUpdates.Clear();
                run.Complete();
            });
        });
    }

    public VirtualService GetService(string nodeName, string name) =>
        GetLiveNode(nodeName).Services.Find(s => s.Name == name)
        ?? throw PveException.InvalidParameter(
            "service",
            $"value '{name}' does not have a value in the enumeration "
                + $"'{string.Join(", ", GetNode(nodeName).Services.Select(s => s.Name))}'"
        );

    /// <summary>start, stop, restart or reload.</summary>
    public string RunServiceCommand(string nodeName, string name, string command, string user)
    {
        var service = GetService(nodeName, name);
        if (command == "stop" && EssentialServices.Contains(name))
        {
            throw PveException.Failed("refusing to stop essential service!");
        }

        return LaunchTask(GetLiveNode(nodeName), "srv" + command, name, user, run =>
        {
            if (service.UnitState is "not-found" or "masked")
            {
                throw PveException.Failed($"command 'systemctl {command} {name}' failed: exit code 5");
            }

            run.After(random.NextDuration(.3, 1.8), () =>
            {
                (service.State, service.ActiveState) = command == "stop" ? ("dead", "inactive") : ("running", "active");
                WriteJournal(
                    GetNode(nodeName),
                    "systemd",
                    $"{(command == "stop" ? "Stopped" : "Started")} {name}.service - {service.Description}."
                );
                if (name == "postfix" && command != "stop")
                {
                    // Before version 9, the daemon runs in an instance unit.
                    WriteJournal(GetNode(nodeName), Release.Major >= 9 ? "postfix" : "postfix@-", "daemon started");
                }

                run.Complete();
            });
        });
    }

    /// <summary>Sets a node's description, as /nodes/{node}/config does.</summary>
    public void UpdateNode(string nodeName, string? description)
    {
        RequireQuorum(nodeName);
        GetLiveNode(nodeName).Description = description;
    }

    /// <summary>Returns the time on the node's own clock, including any offset.</summary>
    public DateTimeOffset GetNodeTime(VirtualNode node) => Now + node.ClockOffset;

    /// <summary>
    /// Returns a node's journal, oldest first: recorded events and generated routine messages from the daemons.
    /// </summary>
    public IReadOnlyList<JournalLine> ReadJournal(
        VirtualNode node,
        int maxLines = 500,
        string? unit = null,
        DateTimeOffset? since = null,
        DateTimeOffset? until = null
    )
    {
        var to = until ?? Now;
        var from = since ?? to - TimeSpan.FromHours(48);
        return
        [
            .. GenerateRoutineLogLines(node, from, to)
                .Concat(node.Journal.Lines.Where(l => l.At >= from && l.At <= to))
                .Where(l => unit is null || l.Unit == unit)
                .OrderBy(l => l.At)
                .TakeLast(Math.Max(0, maxLines)),
        ];
    }

    private static IEnumerable<JournalLine> GenerateRoutineLogLines(
        VirtualNode node,
        DateTimeOffset from,
        DateTimeOffset to
    )
    {
        (string Unit, string Text, int Priority)[] templates =
        [
            ("pvestatd", "auth key pair generation successful", 6),
            ("CRON", "(root) CMD (cd / && run-parts --report /etc/cron.hourly)", 6),
            (
                "smartd",
                $"Device: {node.Disks.LastOrDefault()?.Device ?? "/dev/sda"}, SMART Usage Attribute: "
                    + $"194 Temperature_Celsius changed from 6{{0}} to 64",
                6
            ),
            ("pveproxy", "worker 1{0}4 finished", 6),
            ("pvedaemon", "<root@pam> successful auth for user 'root@pam'", 6),
            ("systemd", "Starting man-db.service - Daily man-db regeneration...", 6),
            ("chronyd", "Selected source 192.53.103.10{0} (2.debian.pool.ntp.org)", 6),
            ("pve-firewall", "restarting server after 3{0} cycles to reduce memory usage (free 7{0}40 (2{0}80) KB)", 6),
        ];
        const int SlotSeconds = 421;
        if (to - from > TimeSpan.FromDays(40))
        {
            from = to - TimeSpan.FromDays(40);
        }

        for (var slot = from.ToUnixTimeSeconds() / SlotSeconds; slot <= to.ToUnixTimeSeconds() / SlotSeconds; slot++)
        {
            var hash = Noise.Hash(node.Load.Key + (ulong)slot);
            var at = DateTimeOffset.FromUnixTimeSeconds((slot * SlotSeconds) + (long)(hash % SlotSeconds));
            if (at >= from && at <= to && !node.WasOffline(at))
            {
                var (name, text, priority) = templates[hash % (ulong)templates.Length];
                yield return new JournalLine(
                    at,
                    name,
                    700 + (int)(Noise.Key(node.NodeId, name) % 4000),
                    priority,
                    text.Replace("{0}", ((hash >> 20) % 9).ToString(null, null), StringComparison.Ordinal)
                );
            }
        }
    }
}
