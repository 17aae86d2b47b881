namespace Jarvis.Integrations.Cameras;

/// <summary>A person whom a camera detected.</summary>
/// <param name="Detection">The latest state of the detection.</param>
/// <param name="Name">The recognized name; null for an unknown person.</param>
internal sealed record VisitorDetection(FrigateDetection Detection, string? Name);

/// <summary>
/// Decides which visitors trigger an alert: once per visitor, by name if the face is recognized in time, and with a
/// cooldown per camera. An alert for a known person does not suppress one for an unknown person.
/// </summary>
internal sealed class VisitorAlertDebouncer(TimeProvider time)
{
    private const int MaxTrackedVisits = 20_000;

    /// <summary>Frigate recognizes a face shortly after it detects the person.</summary>
    [Limit("Time for face recognition before a visitor is reported as unknown")]
    internal static readonly TimeSpan FaceRecognitionTimeout = TimeSpan.FromSeconds(3);

    /// <summary>Detections older than this trigger no alert.</summary>
    [Limit("Age up to which a visitor is still reported after a restart")]
    internal static readonly TimeSpan MaxDetectionAge = TimeSpan.FromMinutes(10);
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Visit> _visits = new(StringComparer.Ordinal);
    private readonly Queue<string> _order = new();
    private readonly Dictionary<string, Visit> _waiting = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (DateTimeOffset At, bool Known)> _lastAlerts = new(StringComparer.Ordinal);

    /// <summary>The earliest deadline among the visits that await face recognition; null if there are none.</summary>
    public DateTimeOffset? NextDue
    {
        get
        {
            lock (_gate)
            {
                return _waiting.Count == 0 ? null : _waiting.Values.Min(g => g.DueAt);
            }
        }
    }

    /// <summary>Restores an event that was stored before a restart. Call in chronological order.</summary>
    /// <param name="visitor">The visitor, with the event's time as the detection time.</param>
    /// <param name="wasAlerted">True if an alert was raised; false if only a face was recognized.</param>
    public void Restore(VisitorDetection visitor, bool wasAlerted)
    {
        lock (_gate)
        {
            var visit = GetOrAddVisit(visitor.Detection);
            visit.Face = visitor.Name ?? visit.Face;
            if (!wasAlerted)
            {
                return;
            }

            visit.IsHandled = true;
            _lastAlerts[visitor.Detection.Camera] = (visitor.Detection.Start, visitor.Name is not null);
        }
    }

    /// <summary>
    /// Marks as handled the detections before <paramref name="since"/>, and later ones that fall within another
    /// visitor's cooldown.
    /// </summary>
    public void SetBaseline(IEnumerable<FrigateDetection> history, DateTimeOffset since, CameraRules rules)
    {
        lock (_gate)
        {
            foreach (var detection in history)
            {
                var visit = GetOrAddVisit(detection);
                if (visit.IsHandled || _waiting.ContainsKey(detection.Id))
                {
                    continue;
                }

                if (detection.Start < since)
                {
                    visit.IsHandled = true;
                    visit.Face ??= detection.Name;
                }
                else
                {
                    visit.IsHandled =
                        _lastAlerts.TryGetValue(detection.Camera, out var last)
                        && (detection.Start - last.At).Duration() < TimeSpan.FromMinutes(rules.PauseMinutes)
                        && (!last.Known || rules.Faces && detection.Name is not null);
                }
            }
        }
    }

    /// <summary>
    /// Processes a person detection. Returns the visitor to alert about now and the newly recognized face, if any.
    /// </summary>
    public (VisitorDetection? Alert, VisitorDetection? Face) OnDetection(FrigateDetection detection, CameraRules rules)
    {
        if (!detection.IsPerson || detection.IsFalsePositive)
        {
            return default;
        }

        lock (_gate)
        {
            var visit = GetOrAddVisit(detection);
            var name = rules.Faces ? detection.Name : null;
            var face = name is not null && visit.Face != name ? new VisitorDetection(detection, name) : null;
            visit.Detection = detection;
            visit.Face = name ?? visit.Face;
            if (visit.IsHandled)
            {
                return (null, face);
            }

            if (
                !rules.Alerts
                || !rules.IsEntrance(detection.Camera)
                || time.GetUtcNow() - detection.Start > MaxDetectionAge
            )
            {
                visit.IsHandled = true;
                return (null, face);
            }

            if (visit.Face is not null)
            {
                return (CreateAlert(visit, rules), face);
            }

            // The cooldown after an unknown person suppresses every alert, so there is no need to wait for the face.
            if (IsInCooldown(detection.Camera, isRecognized: false, rules))
            {
                visit.IsHandled = true;
            }
            else if (_waiting.TryAdd(detection.Id, visit))
            {
                visit.DueAt = time.GetUtcNow() + FaceRecognitionTimeout;
            }

            return (null, face);
        }
    }

    /// <summary>Processes a face recognition update, which arrives without the rest of the detection.</summary>
    public (VisitorDetection? Alert, VisitorDetection? Face) OnFaceRecognized(string id, string name, CameraRules rules)
    {
        FrigateDetection? detection;
        lock (_gate)
        {
            detection = _visits.GetValueOrDefault(id)?.Detection;
        }

        return detection is null ? default : OnDetection(detection with { Name = name }, rules);
    }

    /// <summary>
    /// Returns alerts for the visitors who are still unrecognized and whose deadline had passed at the given time
    /// (default: now).
    /// </summary>
    public IReadOnlyList<VisitorDetection> TakeDue(CameraRules rules, DateTimeOffset? asOf = null)
    {
        lock (_gate)
        {
            var now = asOf ?? time.GetUtcNow();
            return
            [
                .. _waiting
                    .Values.Where(g => g.DueAt <= now)
                    .OrderBy(g => g.DueAt)
                    .ToList()
                    .Select(g => CreateAlert(g, rules))
                    .OfType<VisitorDetection>(),
            ];
        }
    }

    private VisitorDetection? CreateAlert(Visit visit, CameraRules rules)
    {
        visit.IsHandled = true;
        _waiting.Remove(visit.Detection.Id);
        var isRecognized = visit.Face is not null;
        if (IsInCooldown(visit.Detection.Camera, isRecognized, rules))
        {
            return null;
        }

        _lastAlerts[visit.Detection.Camera] = (time.GetUtcNow(), isRecognized);
        return new(visit.Detection, visit.Face);
    }

    private bool IsInCooldown(string camera, bool isRecognized, CameraRules rules) =>
        _lastAlerts.TryGetValue(camera, out var last)
        && (time.GetUtcNow() - last.At).Duration() < TimeSpan.FromMinutes(rules.PauseMinutes)
        && (isRecognized || !last.Known);

    private Visit GetOrAddVisit(FrigateDetection detection)
    {
        if (_visits.TryGetValue(detection.Id, out var visit))
        {
            return visit;
        }

        if (_order.Count >= MaxTrackedVisits && _visits.Remove(_order.Dequeue(), out var oldest))
        {
            _waiting.Remove(oldest.Detection.Id);
        }

        _order.Enqueue(detection.Id);
        return _visits[detection.Id] = new() { Detection = detection };
    }

    private sealed class Visit
    {
        public required FrigateDetection Detection { get; set; }
        public string? Face { get; set; }
        public bool IsHandled { get; set; }
        public DateTimeOffset DueAt { get; set; }
    }
}
