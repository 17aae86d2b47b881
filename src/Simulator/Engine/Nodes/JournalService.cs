namespace Jarvis.Simulator.Engine;

/// <summary>Writes and reads the system journals of the nodes.</summary>
internal sealed class JournalService(VirtualCluster cluster)
{
    public void RunAndLogErrors(Action action)
    {
        try
        {
            action();
        }
        catch (PveException e)
        {
            Write(cluster.Nodes[cluster.Ha.Master], "pve-ha-lrm", e.Reason, 3);
        }
    }

    /// <summary>
    /// Returns a node's journal, oldest first: recorded events and generated routine messages from the daemons.
    /// </summary>
    public IReadOnlyList<VirtualJournalLine> Read(
        VirtualNode node,
        int maxLines = 500,
        string? unit = null,
        DateTimeOffset? since = null,
        DateTimeOffset? until = null
    )
    {
        var to = until ?? cluster.Now;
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

    public void Write(VirtualNode node, string unit, string text, int priority = 6) =>
        node.Journal.Add(cluster.Now, unit, 900 + (int)(Noise.Key(node.NodeId, unit) % 900), text, priority);

    private static IEnumerable<VirtualJournalLine> GenerateRoutineLogLines(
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
                yield return new VirtualJournalLine(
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
