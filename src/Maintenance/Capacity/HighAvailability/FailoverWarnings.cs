using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Finds what would keep a guest from failing over, by predicting its node's failure with the guest in HA.</summary>
internal static class FailoverWarnings
{
    private const int MaxListedNodes = 5;

    /// <param name="input">The current state, with the guest's configuration.</param>
    /// <param name="guest">The guest.</param>
    /// <param name="group">The HA group that the guest joins, if any.</param>
    public static IEnumerable<string> Find(NodeLossInput input, GuestView guest, string? group)
    {
        var nodeCount = input.View.Nodes.Count(n => !n.Missing);
        if (HaStateEvaluator.DescribeQuorumRisk(nodeCount, input.Votes) is { } quorumRisk)
        {
            yield return quorumRisk;
        }

        if (input.Ha.IsDisarmed)
        {
            yield return "HA is disarmed and does not recover guests until it is armed again.";
        }

        // A guest that is stopped now is judged as it will be once it runs.
        var resource = new HaResource { Sid = HaScheduler.GetSid(guest), Group = group };
        var planned = input with { Ha = input.Ha with { Resources = [.. input.Ha.Resources, resource] } };
        var scheduler = new HaScheduler(planned);
        var (target, reason) = scheduler.SelectNode(resource, []);
        if (target is null)
        {
            if (nodeCount > 1)
            {
                yield return $"{guest.DisplayName} cannot fail over: {reason}.";
            }

            yield break;
        }

        var checker = new GuestStartChecker(planned);
        foreach (var check in checker.CheckAll(guest, target))
        {
            yield return check.Outcome switch
            {
                RecoveryOutcome.Down => $"{guest.DisplayName} cannot fail over to {target}: {check.Reason}."
                    + DescribeFix(check.Fix),
                RecoveryOutcome.Unknown => $"{guest.DisplayName} may not start on {target}: {check.Reason}.",
                _ => $"In a failover, {check.Reason}.",
            };
        }

        if (checker.Check(guest, target).Outcome is RecoveryOutcome.Down)
        {
            yield break;
        }

        // HA does not consider storage, and its choice changes with the load of the nodes.
        var unsuitable = scheduler
            .GetPreferredNodes(resource)
            .Where(node => checker.Check(guest, node).Outcome is RecoveryOutcome.Down)
            .ToList();
        if (unsuitable.Count > 0)
        {
            yield return $"HA may also choose {NameList.Format(unsuitable, MaxListedNodes)}, where "
                + $"{guest.DisplayName} cannot start. Replicate it there, or restrict its nodes in Proxmox.";
        }
    }

    private static string DescribeFix(RecoveryFix? fix) =>
        fix switch
        {
            RecoveryFix.CreateReplicationJob => " Create a replication job.",
            RecoveryFix.RunReplication => " Run its replication job.",
            RecoveryFix.MoveDisk => " Move the disk to shared storage, or to ZFS with replication.",
            _ => "",
        };
}
