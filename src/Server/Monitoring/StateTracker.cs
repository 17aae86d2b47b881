using System.Globalization;
using Jarvis.Server.Cluster;

namespace Jarvis.Server.Monitoring;

/// <summary>What a look at a cluster needs beside the cluster.</summary>
/// <param name="At">By a clock that never jumps.</param>
/// <param name="Now">By the clock of people.</param>
/// <param name="Window">Why a target is left in peace, by its target and node; null when it is not.</param>
internal sealed record Look(TimeSpan At, DateTimeOffset Now, Func<string, string?, string?> Window)
{
    public static Look Plain(TimeSpan at, DateTimeOffset now) => new(at, now, static (_, _) => null);
}

/// <summary>A guest that stopped or is paused, and nothing explains it: somebody must ask its node.</summary>
internal sealed record Question(GuestView Guest, bool Halted);

/// <summary>What is wrong as one tracker has it. While the cluster cannot be seen, all that was wrong before is taken to be so still.</summary>
/// <param name="Wrong">Each kind and target once.</param>
/// <param name="Blind">The cluster cannot be seen.</param>
/// <param name="Questions">What somebody must find out.</param>
/// <param name="Settled">Nothing is taken from before the server started that was not looked into since.</param>
internal sealed record Sight(
    IReadOnlyList<Condition> Wrong,
    bool Blind,
    IReadOnlyList<Question> Questions,
    bool Settled
);

/// <summary>Follows the nodes and guests of one cluster from look to look. It asks nobody and reads no clock: the same looks give the same answers.</summary>
internal sealed class StateTracker(IReadOnlyList<Alert> active)
{
    private const int MissesUntilGone = 3;
    private const string StartsWithNode = "starts with its node";
    private const string State = "state";
    private readonly TaskTrail _tasks = new();
    private readonly Dictionary<int, GuestTrack> _guests = [];
    private readonly Dictionary<string, NodeTrack> _nodes = new(StringComparer.Ordinal);
    private readonly ILookup<string, Alert> _known = active.ToLookup(a => a.Target);
    private DateTimeOffset? _read;
    private bool _noQuorum = active.Any(a => a.Kind == Kinds.QuorumLost);

    /// <summary>The kinds that it answers for.</summary>
    public static IReadOnlySet<string> Answers { get; } =
        new HashSet<string>
        {
            Kinds.GuestCrashed,
            Kinds.GuestFlapping,
            Kinds.GuestPaused,
            Kinds.GuestDiskError,
            Kinds.GuestInternalError,
            Kinds.GuestMissing,
            Kinds.GuestUnreachable,
            Kinds.NodeOffline,
            Kinds.NodeMissing,
            Kinds.NodeSilent,
            Kinds.QuorumLost,
            Kinds.Blind,
        };

    /// <summary>Null before the cluster was ever read, or is known to be out of sight.</summary>
    public Sight? Next(ClusterView view, Look look)
    {
        if (view.Header.BlindSince is { } since)
        {
            return new([Blind(view, since)], Blind: true, [], Settled: false);
        }

        if (view.Header.ObservedAt is null)
        {
            return null;
        }

        var isNew = view.Header.ObservedAt != _read;
        _read = view.Header.ObservedAt;
        _tasks.Take(view.Tasks, look.At);
        List<Condition> wrong = [];
        if (view.Header.Quorate is { } quorate)
        {
            _noQuorum = !quorate;
        }

        if (_noQuorum)
        {
            wrong.Add(
                new(
                    Kinds.QuorumLost,
                    "cluster",
                    null,
                    view.Header.Name,
                    AlertSeverity.Critical,
                    $"{view.Header.Name} has lost quorum: nothing can be started or changed until it is back.",
                    [new("quorate", "no", "yes", view.Header.ObservedAt)]
                )
            );
        }

        var dark = new Dictionary<string, Condition?>(StringComparer.Ordinal);
        foreach (var node in view.Nodes)
        {
            if (!_nodes.TryGetValue(node.Name, out var track))
            {
                _nodes[node.Name] = track = new(
                    _known[$"node/{node.Name}"].Any(a => a.Kind is Kinds.NodeOffline or Kinds.NodeMissing)
                );
            }

            var trouble = track.Next(
                node,
                isNew,
                () => look.Window($"node/{node.Name}", node.Name) ?? _tasks.NodeGoesDown(node.Name, look.At),
                look.Now
            );
            // Without quorum it cannot be told whether others are off or out of reach: that is one trouble and not many.
            if (_noQuorum && trouble is not null)
            {
                trouble = trouble with { Follows = (Kinds.QuorumLost, "cluster") };
            }

            if (trouble is not null)
            {
                wrong.Add(trouble);
            }

            if (node.Status is not NodeStatus.Online)
            {
                dark[node.Name] = trouble;
            }
        }

        List<Question> questions = [];
        foreach (var guest in view.Guests)
        {
            if (guest.Template)
            {
                continue;
            }

            if (!_guests.TryGetValue(guest.Vmid, out var track))
            {
                _guests[guest.Vmid] = track = First(guest, look);
            }

            if (Next(guest, track, dark, isNew, look))
            {
                questions.Add(new(guest, track.Standing is Standing.Halted));
            }

            Judge(guest, track, dark, look, wrong);
        }

        if (_guests.Count > view.Guests.Count)
        {
            foreach (
                var gone in _guests
                    .Keys.Where(v => ClusterSnapshot.Find(view.Guests, g => g.Vmid.CompareTo(v)) is null)
                    .ToList()
            )
            {
                _guests.Remove(gone);
            }
        }

        return new(wrong, Blind: false, questions, !_guests.Values.Any(g => g.IsOld));
    }

    /// <summary>A question of the last look is being answered, however long that takes.</summary>
    public void Ask(int vmid) => _guests.GetValueOrDefault(vmid)?.Ask();

    /// <summary>What was found out about a guest; it counts from the next look on.</summary>
    public void Answer(int vmid, GuestEnd end) => _guests.GetValueOrDefault(vmid)?.Answer(end);

    /// <summary>As above, for one that is paused: whether somebody wants it so.</summary>
    public void Answer(int vmid, bool wanted) => _guests.GetValueOrDefault(vmid)?.Answer(wanted);

    private GuestTrack First(GuestView guest, Look look)
    {
        var track = new GuestTrack();
        var known = _known[$"guest/{guest.Vmid}"].DistinctBy(a => a.Kind).ToDictionary(a => a.Kind);
        if (known.GetValueOrDefault(Kinds.GuestFlapping) is { } loop)
        {
            track.Resume(Standing.Down, GuestTrack.CrashesOfLoop, EndIn(loop), look.At, look.Now);
        }
        else if (known.GetValueOrDefault(Kinds.GuestCrashed) is { } crash)
        {
            track.Resume(Standing.Down, 1, EndIn(crash), look.At, look.Now);
        }
        else if (known.ContainsKey(Kinds.GuestUnreachable))
        {
            track.Resume(Standing.Lost, 0, null, look.At, look.Now);
        }
        else if (
            known.Values.FirstOrDefault(a =>
                a.Kind is Kinds.GuestPaused or Kinds.GuestDiskError or Kinds.GuestInternalError
            ) is
            { } halt
        )
        {
            track.Resume(halt.Why.FirstOrDefault(w => w.What == State)?.Seen, look.At, look.Now);
        }

        return track;
    }

    /// <summary>What an alert says of how the guest ended: the other way round than <see cref="Found"/>.</summary>
    private static GuestEnd EndIn(Alert alert)
    {
        var proof = alert.Why.FirstOrDefault(w => w.What == Evidence.ProofOfCrash)?.Seen;
        return new(
            proof is null ? EndOfGuest.Unknown : EndOfGuest.Crashed,
            proof,
            alert.Why.FirstOrDefault(w => w.What == StartsWithNode)?.Seen switch
            {
                "yes" => true,
                "no" => false,
                _ => null,
            }
        );
    }

    private bool Next(GuestView guest, GuestTrack track, Dictionary<string, Condition?> dark, bool isNew, Look look)
    {
        if (!guest.Missing)
        {
            track.Misses = 0;
        }
        else if (isNew)
        {
            track.Misses++;
        }

        var seen =
            guest.Missing || dark.ContainsKey(guest.Node)
                ? Seen.Dark
                : guest.Status switch
                {
                    GuestStatus.Running => Seen.Running,
                    GuestStatus.Paused => Seen.Paused,
                    GuestStatus.Unknown => Seen.Dark,
                    _ => Seen.Stopped,
                };
        var asks = false;
        if (seen is not Seen.Running || track.Standing is not Standing.Up)
        {
            var told =
                seen is Seen.Running or Seen.Dark
                || track.Standing is Standing.Off or Standing.New && !Halts.IsFault(guest.Halt)
                    ? (Reason.None, null)
                : look.Window($"guest/{guest.Vmid}", guest.Node) is { } window ? (Reason.Asked, window)
                // No task makes a machine fail.
                : Halts.IsFault(guest.Halt) ? (Reason.None, null)
                : _tasks.Of(guest, track.Lock, look.At);
            asks = track.Move(guest, seen, told, look.At, look.Now);
        }

        if (guest.Lock is not null || seen is Seen.Running)
        {
            track.Lock = guest.Lock;
        }

        return asks;
    }

    private static void Judge(
        GuestView guest,
        GuestTrack track,
        Dictionary<string, Condition?> dark,
        Look look,
        List<Condition> wrong
    )
    {
        if (track is { Standing: Standing.Up or Standing.Off, Misses: 0, Crashes.Count: 0 })
        {
            return;
        }

        var name = string.Create(CultureInfo.InvariantCulture, $"{guest.Name} ({guest.Vmid})");
        if (track.Misses >= MissesUntilGone)
        {
            wrong.Add(
                Of(
                    Kinds.GuestMissing,
                    AlertSeverity.Warning,
                    $"{name} is no longer listed, and no task destroyed it.",
                    [new("missing from", $"{track.Misses} answers", $"{MissesUntilGone}", look.Now)]
                )
            );
        }
        else if (track.Standing is Standing.Lost && dark.GetValueOrDefault(guest.Node) is { } node)
        {
            wrong.Add(
                Of(
                    Kinds.GuestUnreachable,
                    AlertSeverity.Warning,
                    $"{name} ran on {guest.Node}, which cannot be seen.",
                    [new("last seen running", guest.Node, At: track.SinceThen)]
                ) with
                {
                    Follows = node.Key,
                }
            );
        }
        else if (track.IsInLoop(look.At))
        {
            wrong.Add(
                Of(
                    Kinds.GuestFlapping,
                    AlertSeverity.Critical,
                    $"{name} crashes again and again.",
                    [
                        new(
                            "crashes",
                            $"{track.Crashes.Count} within {GuestTrack.LoopWithin.TotalMinutes:0} minutes",
                            $"{GuestTrack.CrashesOfLoop}",
                            look.Now
                        ),
                        .. Found(track),
                    ]
                )
            );
        }
        else if (track.Standing is Standing.Down)
        {
            var isSure =
                track.End is { How: EndOfGuest.Crashed } or { StartsWithNode: true }
                || track is { Held: not null, FromBoot: false };
            wrong.Add(
                Of(
                    Kinds.GuestCrashed,
                    isSure ? AlertSeverity.Critical : AlertSeverity.Warning,
                    track.Held is { } held
                        ? $"{name} did not come back after {held}."
                        : $"{name} stopped, and nobody asked for it.",
                    Found(track)
                )
            );
        }
        else if (track.Standing is Standing.Halted && !track.IsBeingAsked(look.At))
        {
            var isFault = Halts.IsFault(track.Halt);
            wrong.Add(
                Of(
                    track.Halt is "io-error" ? Kinds.GuestDiskError
                        : isFault ? Kinds.GuestInternalError
                        : Kinds.GuestPaused,
                    isFault ? AlertSeverity.Critical : AlertSeverity.Warning,
                    $"{name} is {Halts.InWords(track.Halt)}{(isFault ? "" : ", and no task tells who wanted that")}.",
                    [new(State, track.Halt ?? Halts.Paused, "running", track.SinceThen)]
                )
            );
        }

        Condition Of(string kind, AlertSeverity severity, string summary, IReadOnlyList<Evidence> why) =>
            new(kind, $"guest/{guest.Vmid}", guest.Node, name, severity, summary, why);
    }

    private static IReadOnlyList<Evidence> Found(GuestTrack track) =>
        [
            new(State, "stopped", "running", track.SinceThen),
            track.End switch
            {
                { How: EndOfGuest.Crashed, Proof: { } proof } => new(Evidence.ProofOfCrash, proof),
                { How: EndOfGuest.ShutDownInside, Proof: { } line } => new("journal of the node", line),
                _ => new(
                    "journal of the node",
                    "tells nothing, or could not be read: it may have been shut down from inside"
                ),
            },
            new(
                StartsWithNode,
                track.End?.StartsWithNode switch
                {
                    true => "yes",
                    false => "no",
                    _ => "could not be read",
                }
            ),
        ];

    private static Condition Blind(ClusterView view, DateTimeOffset since) =>
        new(
            Kinds.Blind,
            "cluster",
            null,
            view.Header.Name,
            AlertSeverity.Critical,
            $"{view.Header.Name} cannot be read: {view.Header.Trouble ?? "no answer"}",
            [new("last answer", since.ToString("u", CultureInfo.InvariantCulture), "3 readings without one", since)]
        );
}
