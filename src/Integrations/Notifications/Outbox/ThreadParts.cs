namespace Jarvis.Integrations.Notifications;

/// <summary>Combines the notifications of a problem's alerts into the one message of its thread.</summary>
internal static class ThreadParts
{
    private const int MaxResolvedParts = 10;
    private const int MaxOtherTitles = 3;

    /// <summary>Returns the thread's new notification, or null if the update changes nothing.</summary>
    public static Notification? Combine(Notification? thread, Notification update, DateTimeOffset now)
    {
        List<Notification> parts = thread is null ? [] : [.. thread.Parts ?? [thread]];
        var earlier = parts.Find(part => (part.Part ?? part.Thread) == (update.Part ?? update.Thread));

        // An incident's notifications replace those of its alert.
        if (
            (earlier is { Incident: true, IsHandedBack: false } && !update.Incident)
            || (update.IsDependent && earlier is null)
        )
        {
            return null;
        }

        parts.RemoveAll(part => ReferenceEquals(part, earlier));
        if (parts.Count == 0)
        {
            return update;
        }

        parts.Add(update);
        var open = parts
            .Where(part => !part.IsResolved)
            .OrderBy(part => part.SilencedUntil > now)
            .ThenBy(part => part.IsDependent)
            .ThenByDescending(part => part.AwaitsApproval)
            .ThenBy(part => part.Rank)
            .ThenByDescending(part => part.Incident)
            .ThenBy(part => part.Part, StringComparer.Ordinal)
            .ToList();
        var combined = open.Count == 0 ? update : Describe(open, now);
        return combined with
        {
            Urgent = update.Urgent,
            IsGrowing = update.IsGrowing,
            IsNews = update.IsNews,
            IsAfterFix = update.IsAfterFix,
            Parts = [.. parts.Where(part => part.IsResolved).TakeLast(MaxResolvedParts), .. open],
        };
    }

    private static Notification Describe(List<Notification> open, DateTimeOffset now)
    {
        var lead = open[0];
        var titles = open.Where(part => !part.IsDependent).Select(part => part.Title).Except([lead.Title]).ToList();
        var lines = titles.Take(MaxOtherTitles).Select(title => $"Also: {title}").ToList();
        if (titles.Count > MaxOtherTitles)
        {
            lines.Add($"And {titles.Count - MaxOtherTitles} more.");
        }

        var severity = open.Where(part => !(part.SilencedUntil > now)).Append(lead).Max(part => part.Severity);

        // A handed-back part says "No longer critical", which is not true of the problem while another part is.
        if (!lead.IsHandedBack || lead.Severity == severity)
        {
            lines.Add(lead.Text);
        }

        return lead with
        {
            Severity = severity,
            Text = string.Join('\n', lines),
            NeedsNoReminder = open.TrueForAll(part => part.NeedsNoReminder),
        };
    }
}
