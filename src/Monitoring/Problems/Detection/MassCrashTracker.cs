using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Gives the crashes of guests that stop together one parent, which lasts until the last of them has recovered. A guest
/// that crashes alone afterwards is a problem of its own. Stateful: use one instance per cluster.
/// </summary>
internal sealed class MassCrashTracker
{
    [Limit("Guests that must stop unexpectedly together to be one problem")]
    public const int MinGuests = 5;

    private const int MaxNames = 10;
    private const int MaxNodesInSummary = 3;

    [Limit("Time within which unexpected stops count as together")]
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(2);

    /// <summary>How long the first crashes wait for the probes that may make them a mass crash.</summary>
    private static readonly TimeSpan MaxHold = TimeSpan.FromSeconds(15);

    private static readonly (string Kind, string Target) ParentKey = (AlertKinds.MassCrash, ResourceRef.Cluster);

    /// <summary>When each current crash was found. Null if that was before the server started.</summary>
    private readonly Dictionary<string, TimeSpan?> _foundAt = new(StringComparer.Ordinal);

    private readonly HashSet<string> _members = new(StringComparer.Ordinal);

    /// <summary>Also has the members that have recovered, so that a second crash is not counted again.</summary>
    private readonly HashSet<string> _counted = new(StringComparer.Ordinal);

    private MassCrashFacts? _facts;
    private TimeSpan? _grewAt;
    private bool _isCritical;

    public MassCrashTracker(IReadOnlyList<Alert> active)
    {
        var crashes = active.Where(alert => AlertKinds.IsCrash(alert.Kind)).ToList();
        crashes.ForEach(alert => _foundAt[alert.Target] = null);
        if (active.FirstOrDefault(alert => alert.Kind is AlertKinds.MassCrash) is { } parent)
        {
            _facts = parent.GetFacts<MassCrashFacts>();
            _isCritical = parent.Severity is AlertSeverity.Critical;
            _members.UnionWith(crashes.Where(alert => alert.Cause == parent.Id).Select(alert => alert.Target));
            _counted.UnionWith(_members);
        }
    }

    /// <param name="conditions">The conditions of one evaluation, which are changed.</param>
    /// <param name="reported">The keys of the previous evaluation's conditions.</param>
    /// <param name="pendingProbes">The stopped guests whose cause is not known yet.</param>
    /// <param name="cluster">The cluster's name.</param>
    /// <param name="context">The time.</param>
    public void Group(
        List<AlertCondition> conditions,
        IReadOnlySet<(string Kind, string Target)> reported,
        int pendingProbes,
        string cluster,
        EvaluationContext context
    )
    {
        var crashes = conditions.FindAll(condition => AlertKinds.IsCrash(condition.Kind));
        Track(crashes, context.Elapsed);
        var recent = crashes.FindAll(crash => !_members.Contains(crash.Target) && GetAge(crash) < Window);
        var isGrowing = context.Elapsed - _grewAt < Window;
        if (recent.Count >= (isGrowing ? 1 : MinGuests))
        {
            Add(recent, isGrowing, context);
        }
        else if (recent.Count + pendingProbes >= MinGuests)
        {
            var held = recent.FindAll(crash => !reported.Contains(crash.Key) && GetAge(crash) < MaxHold);
            conditions.RemoveAll(held.Contains);
        }

        if (_facts is null)
        {
            return;
        }

        var members = crashes.FindAll(crash => _members.Contains(crash.Target));
        conditions.RemoveAll(condition => AlertKinds.IsCrash(condition.Kind) && _members.Contains(condition.Target));
        conditions.Add(CreateParent(_facts, members, cluster));
        conditions.AddRange(members.Select(member => member with { Parent = ParentKey }));

        TimeSpan? GetAge(AlertCondition crash) => context.Elapsed - _foundAt[crash.Target];
    }

    private void Track(List<AlertCondition> crashes, TimeSpan now)
    {
        foreach (var recovered in _foundAt.Keys.Except(crashes.Select(crash => crash.Target)).ToList())
        {
            _foundAt.Remove(recovered);
            _members.Remove(recovered);
        }

        crashes.ForEach(crash => _foundAt.TryAdd(crash.Target, now));
        if (_members.Count == 0)
        {
            _counted.Clear();
            (_facts, _grewAt, _isCritical) = (null, null, false);
        }
    }

    private void Add(List<AlertCondition> crashes, bool isGrowing, EvaluationContext context)
    {
        _members.UnionWith(crashes.Select(crash => crash.Target));
        _isCritical |= crashes.Exists(crash => crash.Severity is AlertSeverity.Critical);
        _grewAt = context.Elapsed;
        var interruptions = crashes.Select(FindInterruption).OfType<string>().ToList();
        var areAllInterrupted = interruptions.Count == crashes.Count && _facts is not { Interruptions: null };
        _facts = new(
            (_facts?.Count ?? 0) + crashes.Count(crash => _counted.Add(crash.Target)),
            [.. crashes.Select(crash => crash.Node!).Union(_facts?.Nodes ?? []).Order(StringComparer.Ordinal)],
            isGrowing ? _facts!.BeganAt : context.Now,
            context.Now
        )
        {
            Interruptions = areAllInterrupted
                ? [.. interruptions.Union(_facts?.Interruptions ?? []).Order(StringComparer.Ordinal)]
                : null,
        };
    }

    /// <summary>Returns the operation after which the guest did not restart, unless it crashed during a task.</summary>
    private static string? FindInterruption(AlertCondition crash) =>
        crash.GetFacts<GuestStopFacts>() is { } stop && (stop.IsAfterNodeBoot || stop.ProofOfCrash is null)
            ? stop.InterruptedBy
            : null;

    private AlertCondition CreateParent(MassCrashFacts facts, List<AlertCondition> members, string cluster)
    {
        var byInterruption = members.ToLookup(FindInterruption);
        var proofs = byInterruption[null].Select(member => member.GetFacts<GuestStopFacts>()?.ProofOfCrash).ToList();
        List<Evidence> evidence =
        [
            new("guests", LiveText.FormatList(members.ConvertAll(m => m.GetLiveName()), MaxNames)),
        ];
        if (members.Count < facts.Count)
        {
            evidence.Add(
                new("running again or intentionally off", Plural.Format(facts.Count - members.Count, "guest"))
            );
        }

        var interruptions = byInterruption.Select(group => group.Key).OfType<string>().ToList();
        if (interruptions.Count > 0)
        {
            var guests = Plural.Format(members.Count - proofs.Count, "guest");
            evidence.Add(
                new("did not restart", $"{guests}, after {NameList.Format(interruptions, MaxNodesInSummary)}")
            );
        }

        if (facts.Interruptions is not null)
        {
            evidence.Add(Evidence.ForAdvice("Start the guests. If a start fails, its task log names the cause."));
        }

        if (proofs.Count(proof => proof is null) is > 0 and var unproven)
        {
            evidence.Add(new("no proof of a crash, perhaps shut down from inside", Plural.Format(unproven, "guest")));
        }

        if (proofs.Find(proof => proof is not null) is { } line)
        {
            evidence.Add(new("log entry", line));
        }

        return new(
            AlertKinds.MassCrash,
            ResourceRef.Cluster,
            null,
            cluster,
            _isCritical ? AlertSeverity.Critical : AlertSeverity.Warning,
            facts.Interruptions is null
                ? $"{facts.CreateTitle()} on {NameList.Format(facts.Nodes, MaxNodesInSummary)}."
                : $"{facts.CreateTitle()} after {NameList.Format(facts.Interruptions, MaxNodesInSummary)}.",
            evidence
        )
        {
            Facts = AlertFacts.Write(facts),
            // An acknowledgement or silence does not cover a later series of stops.
            CauseKeys = [facts.BeganAt.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture)],
        };
    }
}
