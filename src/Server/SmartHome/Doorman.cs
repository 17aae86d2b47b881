namespace Jarvis.Server.SmartHome;

/// <summary>A person whom a camera saw.</summary>
/// <param name="Seen">As it was told last.</param>
/// <param name="Who">Null for somebody unknown.</param>
internal sealed record Arrival(Sighting Seen, string? Who);

/// <summary>Decides of whom people are told: once of each, by name where a face is recognised soon enough, and not again for a while at the
/// same camera. Somebody known keeps nobody unknown from being told of.</summary>
internal sealed class Doorman(TimeProvider time)
{
    private const int MostKnown = 20_000;

    /// <summary>Faces are recognised a moment after the person.</summary>
    internal static readonly TimeSpan FaceWait = TimeSpan.FromSeconds(3);

    /// <summary>Who is read of later than this is history.</summary>
    internal static readonly TimeSpan Fresh = TimeSpan.FromMinutes(10);
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Visit> _known = new(StringComparer.Ordinal);
    private readonly Queue<string> _order = new();
    private readonly Dictionary<string, Visit> _waiting = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (DateTimeOffset At, bool Known)> _told = new(StringComparer.Ordinal);

    /// <summary>When the first of those has waited long enough whose faces may still be recognised; null when nobody waits.</summary>
    public DateTimeOffset? NextDue
    {
        get
        {
            lock (_gate)
            {
                return _waiting.Count == 0 ? null : _waiting.Values.Min(g => g.Due);
            }
        }
    }

    /// <summary>Takes in what was noted before a restart, the oldest first.</summary>
    /// <param name="before">Seen when it was noted.</param>
    /// <param name="told">People were told; else only a face was recognised.</param>
    public void Remember(Arrival before, bool told)
    {
        lock (_gate)
        {
            var visit = Of(before.Seen);
            visit.Face = before.Who ?? visit.Face;
            if (!told)
            {
                return;
            }

            visit.Told = true;
            _told[before.Seen.Camera] = (before.Seen.Start, before.Who is not null);
        }
    }

    /// <summary>Takes as known who came before <paramref name="since"/>, and who came later in the quiet after somebody else.</summary>
    public void Learn(IEnumerable<Sighting> past, DateTimeOffset since, CameraRules rules)
    {
        lock (_gate)
        {
            foreach (var seen in past)
            {
                var visit = Of(seen);
                if (visit.Told || _waiting.ContainsKey(seen.Id))
                {
                    continue;
                }

                if (seen.Start < since)
                {
                    (visit.Told, visit.Face) = (true, visit.Face ?? seen.Name);
                }
                else
                {
                    visit.Told =
                        _told.TryGetValue(seen.Camera, out var last)
                        && (seen.Start - last.At).Duration() < TimeSpan.FromMinutes(rules.PauseMinutes)
                        && (!last.Known || rules.Faces && seen.Name is not null);
                }
            }
        }
    }

    /// <summary>Takes in what a camera tells of a person; gives whom people are told of now, and who was newly recognised.</summary>
    public (Arrival? Told, Arrival? Face) See(Sighting seen, CameraRules rules)
    {
        if (!seen.IsPerson || seen.Doubtful)
        {
            return default;
        }

        lock (_gate)
        {
            var visit = Of(seen);
            var name = rules.Faces ? seen.Name : null;
            var face = name is not null && visit.Face != name ? new Arrival(seen, name) : null;
            (visit.Seen, visit.Face) = (seen, name ?? visit.Face);
            if (visit.Told)
            {
                return (null, face);
            }

            if (!rules.Alerts || !rules.IsEntrance(seen.Camera) || time.GetUtcNow() - seen.Start > Fresh)
            {
                visit.Told = true;
                return (null, face);
            }

            if (visit.Face is not null)
            {
                return (Tell(visit, rules), face);
            }

            // In the quiet after somebody unknown nobody is told of, whoever it turns out to be.
            if (IsQuiet(seen.Camera, known: false, rules))
            {
                visit.Told = true;
            }
            else if (_waiting.TryAdd(seen.Id, visit))
            {
                visit.Due = time.GetUtcNow() + FaceWait;
            }

            return (null, face);
        }
    }

    /// <summary>A face that was recognised on its own, without the rest of the sighting.</summary>
    public (Arrival? Told, Arrival? Face) Recognise(string id, string name, CameraRules rules)
    {
        Sighting? seen;
        lock (_gate)
        {
            seen = _known.GetValueOrDefault(id)?.Seen;
        }

        return seen is null ? default : See(seen with { Name = name }, rules);
    }

    /// <summary>Those who had waited long enough when their faces were asked for, or by now, and are still unknown.</summary>
    public IReadOnlyList<Arrival> Due(CameraRules rules, DateTimeOffset? asked = null)
    {
        lock (_gate)
        {
            var now = asked ?? time.GetUtcNow();
            return
            [
                .. _waiting
                    .Values.Where(g => g.Due <= now)
                    .OrderBy(g => g.Due)
                    .ToList()
                    .Select(g => Tell(g, rules))
                    .OfType<Arrival>(),
            ];
        }
    }

    private Arrival? Tell(Visit visit, CameraRules rules)
    {
        visit.Told = true;
        _waiting.Remove(visit.Seen.Id);
        var known = visit.Face is not null;
        if (IsQuiet(visit.Seen.Camera, known, rules))
        {
            return null;
        }

        _told[visit.Seen.Camera] = (time.GetUtcNow(), known);
        return new(visit.Seen, visit.Face);
    }

    private bool IsQuiet(string camera, bool known, CameraRules rules) =>
        _told.TryGetValue(camera, out var last)
        && time.GetUtcNow() - last.At < TimeSpan.FromMinutes(rules.PauseMinutes)
        && (known || !last.Known);

    private Visit Of(Sighting seen)
    {
        if (_known.TryGetValue(seen.Id, out var visit))
        {
            return visit;
        }

        if (_order.Count >= MostKnown && _known.Remove(_order.Dequeue(), out var oldest))
        {
            _waiting.Remove(oldest.Seen.Id);
        }

        _order.Enqueue(seen.Id);
        return _known[seen.Id] = new() { Seen = seen };
    }

    private sealed class Visit
    {
        public required Sighting Seen { get; set; }
        public string? Face { get; set; }
        public bool Told { get; set; }
        public DateTimeOffset Due { get; set; }
    }
}
