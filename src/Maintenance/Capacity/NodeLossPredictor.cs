using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Predicts the effect of a node failure by following the steps of the HA manager.</summary>
internal sealed class NodeLossPredictor
{
    private const int MaxNames = 5;

    private readonly NodeLossInput _input;
    private readonly HaScheduler _scheduler;
    private readonly Dictionary<int, GuestRecovery> _results = [];
    private readonly List<string> _warnings = [];

    private NodeLossPredictor(NodeLossInput input)
    {
        _input = input;
        _scheduler = new(input);
    }

    private bool IsQuorate => _input.Votes.Remaining >= _input.Votes.Needed;

    public static NodeLossPrediction Predict(NodeLossInput input) => new NodeLossPredictor(input).Run();

    private NodeLossPrediction Run()
    {
        StartGuests(RecoverGuests());
        AddWarnings();
        return new(
            _input.View.Key,
            _input.Node,
            IsQuorate,
            _input.Votes.Remaining,
            _input.Votes.Needed,
            IsQuorate || _input.Ha.IsDisarmed ? [] : GetNodesWithActiveResources(),
            [.. _results.Values.OrderBy(r => r.Outcome).ThenBy(r => r.Vmid)],
            _warnings
        );
    }

    /// <summary>Assigns all guests to new nodes in one pass, in the order of their IDs. Returns those to start.</summary>
    private List<StartAttempt> RecoverGuests()
    {
        List<StartAttempt> moved = [];
        var guests = _input.View.Guests.Where(g => g is { Missing: false, Template: false } && g.Node == _input.Node);
        foreach (var guest in guests.OrderBy(HaScheduler.GetSid, StringComparer.Ordinal))
        {
            var resource = _scheduler.FindResource(guest);
            var (node, reason) = FindObstacle(resource) is { } obstacle
                ? new(error: obstacle)
                : _scheduler.SelectNode(resource!, []);
            var shouldRun = resource is null ? guest.MayBeRunning() : HaScheduler.IsStarted(resource);
            _results[guest.Vmid] = shouldRun
                ? new(guest.Vmid, guest.Name, RecoveryOutcome.Down, node, reason) { Fix = FindFix(guest) }
                : new(guest.Vmid, guest.Name, RecoveryOutcome.Stopped, node, null);
            if (node is not null)
            {
                _scheduler.Assign(resource!, node);
                moved.Add(new(guest, resource!, node, []));
            }
        }

        // A stopped resource counts as active on its new node only during that pass.
        foreach (var attempt in moved.Where(a => !HaScheduler.IsStarted(a.Resource)))
        {
            _scheduler.Deactivate(attempt.Resource);
        }

        return moved.FindAll(a => HaScheduler.IsStarted(a.Resource));
    }

    /// <summary>HA does not help if the failure also loses quorum. An ignored resource cannot be added again.</summary>
    private RecoveryFix? FindFix(GuestView guest) =>
        IsQuorate && _input.Ha.Resources.All(r => r.Sid != HaScheduler.GetSid(guest)) ? RecoveryFix.AddToHa : null;

    private string? FindObstacle(HaResource? resource) =>
        resource switch
        {
            null => "not managed by HA",
            { State: "disabled" } => "disabled in HA",
            _ when !IsQuorate => "HA cannot act without quorum",
            _ when _input.Ha.IsDisarmed => "HA is disarmed",
            _ when _input.Ha.Status.Any(r => r.Sid == resource.Sid && (r.CrmState ?? r.State) is "error" or "freeze") =>
                "the HA state is error or freeze",
            _ => null,
        };

    /// <summary>After a failed start, HA tries up to <c>max_relocate</c> other nodes.</summary>
    private void StartGuests(List<StartAttempt> attempts)
    {
        var checker = new GuestStartChecker(_input);
        var queue = new Queue<StartAttempt>(attempts);
        while (queue.TryDequeue(out var attempt))
        {
            var (guest, resource, node, failedNodes) = attempt;
            var (outcome, reason, fix) = checker.Check(guest, node);
            _results[guest.Vmid] = new(guest.Vmid, guest.Name, outcome, node, reason) { Fix = fix };
            if (
                outcome is not RecoveryOutcome.Down
                || failedNodes.Count >= (resource.MaxRelocate ?? 1)
                || !checker.CanRelocateFrom(guest, node)
            )
            {
                continue;
            }

            List<string> tried = [.. failedNodes, node];
            if (_scheduler.SelectNode(resource, tried).Value is { } next)
            {
                _scheduler.Assign(resource, next);
                queue.Enqueue(new(guest, resource, next, tried));
                if (failedNodes.Count == 0 && _scheduler.GetPositiveSet(resource.Sid).Count > 1)
                {
                    _warnings.Add($"Guests with positive affinity to {guest.Name} may follow it to another node.");
                }
            }
        }
    }

    private List<string> GetNodesWithActiveResources() =>
        [
            .. GetSurvivors()
                .Select(n => n.Name)
                .Where(node =>
                    _input.View.Guests.Any(g =>
                        g.Node == node && _scheduler.FindResource(g) is { } resource && HaScheduler.IsStarted(resource)
                    )
                ),
        ];

    private IEnumerable<NodeView> GetSurvivors() =>
        _input.View.Nodes.Where(n => n is { Missing: false, Status: NodeStatus.Online } && n.Name != _input.Node);

    private void AddWarnings()
    {
        if (_input.Votes.Note is { } note)
        {
            _warnings.Add(note);
        }

        if (_input.Ha.Scheduler != "basic")
        {
            _warnings.Add($"The cluster uses the {_input.Ha.Scheduler} HA scheduler, which may choose other nodes.");
        }

        if (_input.View.Storages.Any(s => s is { Missing: false, Type: "rbd" or "cephfs" }))
        {
            _warnings.Add("This assumes that Ceph stays available without the node.");
        }

        _warnings.AddRange(DescribeLostStorages());
        foreach (var node in GetSurvivors())
        {
            var needed = _input
                .View.Guests.Where(g =>
                    _results.GetValueOrDefault(g.Vmid)
                        is { Outcome: RecoveryOutcome.Restarts or RecoveryOutcome.Unknown } result
                    && result.Target == node.Name
                )
                .Sum(g => g.MaxMemory ?? 0);
            var headroom = _input.Memory.GetValueOrDefault(node.Name) ?? MemoryHeadroom.FromPolledArc(node);
            if (headroom.IsTooSmallFor(needed))
            {
                _warnings.Add(
                    $"{node.Name} may run out of memory: the restarted guests are allocated {Sizes.Format(needed)}, and "
                        + $"it has {headroom.Describe()}."
                );
            }
        }
    }

    private IEnumerable<string> DescribeLostStorages() =>
        _input.ServedStorages is null
            ? [$"Could not check whether a guest on {_input.Node} provides a storage."]
            : from storage in _input.ServedStorages
            let users = storage.Users.Where(user => user.Node != _input.Node && user.MayBeRunning()).ToList()
            where users.Count > 0
            select $"The storage {storage.Name} stops with {storage.Server.DisplayName}. These guests on other nodes "
                + $"can hang: {NameList.Format(users.ConvertAll(user => user.DisplayName), MaxNames)}.";

    private sealed record StartAttempt(GuestView Guest, HaResource Resource, string Node, List<string> FailedNodes);
}
