using Jarvis.Server.Cluster;

namespace Jarvis.Server.Agent.Understanding;

/// <summary>All that a message wants done: "stop plex and start jellyfin" is two deeds, "stop plex and start it again" is one.</summary>
internal static class Requests
{
    /// <summary>Null when it names no deed from that word on, or none that can be done here.</summary>
    public static Understood? Of(
        Said said,
        IReadOnlyList<Mention> mentions,
        IReadOnlyList<ClusterView> clusters,
        DateTimeOffset now,
        int from,
        bool exact
    )
    {
        if (Vocabulary.DeedIn(said.Words, from) is not { } first)
        {
            return null;
        }

        // To start at boot is a setting.
        if (said.HasPhrase(Deeds.Starting) || first.Deed is Deed.Destroy or Deed.Resize && said.Has("tag"))
        {
            first = (Deed.Change, first.At);
        }
        else if (first.Deed is Deed.Start && said.HasPhrase("back to"))
        {
            first = (Deed.Rollback, first.At);
        }

        exact &= !said.Respelled && mentions.All(m => m.Exact);
        var left = mentions.Where(m => !IsLeftOut(said, first.At, m)).ToList();
        if (left.FirstOrDefault(m => m.Or.Any(o => o.Guest is not null || o.Node is not null)) is { } unclear)
        {
            return new Understood.Missing(WhichOf(unclear));
        }

        if (
            first.Deed is Deed.Start or Deed.Shutdown or Deed.Stop or Deed.Restart or Deed.Suspend or Deed.Resume
            && Inside(said, first.At) is { } inside
        )
        {
            return new Understood.Missing(
                $"I can {Deeds.Verb(first.Deed)} guests and nodes as a whole, not “{inside}” alone."
            );
        }

        var parts = Parts(said, first);
        var done = new List<Understood.Calls>();
        for (var i = 0; i < parts.Count; i++)
        {
            var (deed, start, end) = (
                parts[i].Deed,
                i == 0 ? 0 : parts[i].At,
                i + 1 < parts.Count ? parts[i + 1].At : said.Words.Count
            );
            var own = left.Where(m => m.At >= start && m.At < end).ToList();
            // "Stop and delete jellyfin", "snapshot db and restart it".
            if (own.All(m => m.Guest is null && m.Node is null))
            {
                own =
                [
                    .. (i == 0 ? left : done.SelectMany(d => d.Also.Prepend(d.About!))).Select(m =>
                        i == 0 ? m : m with { At = 0, Length = 0 }
                    ),
                    .. own,
                ];
            }

            if (
                new Deeds(
                    said.As([.. said.Words.Select((w, at) => at >= start && at < end ? w : "")]),
                    own,
                    clusters,
                    now
                )
                {
                    LeftOut = [.. mentions.Except(left)],
                }.Of(deed, exact)
                is not { } one
            )
            {
                return null;
            }

            if (one is not Understood.Calls { Deed: not null } calls)
            {
                return one;
            }

            done.Add(calls);
        }

        return done.Count == 1
            ? done[0]
            : done[0] with
            {
                All = [.. done.SelectMany(d => d.All)],
                Exact = done.All(d => d.Exact),
            };
    }

    // "Restart nginx on web" is not to restart web, and "stop the backup of nas" not to stop nas.
    private static string? Inside(Said said, int at)
    {
        var thing = new List<string>();
        for (var i = at + 1; i < said.Words.Count && said.Breaks[i] is ' '; i++)
        {
            var word = said.Words[i];
            if (word is "on" or "of" or "in" or "from" or "inside" or "at" or "for" && thing.Count > 0)
            {
                return string.Join(' ', thing);
            }

            if (Vocabulary.IsService(word))
            {
                return word;
            }

            if (word is Said.Name or "it" or "them" or "and" or "plug" or "" || Vocabulary.IsGuestNoun(word))
            {
                return null;
            }

            if (!Vocabulary.Common(word) && !word.EndsWith("ly", StringComparison.Ordinal))
            {
                thing.Add(word);
            }
        }

        return null;
    }

    // Each deed stands after a comma, "and" or "then"; off and on again is a restart.
    private static List<(Deed Deed, int At)> Parts(Said said, (Deed Deed, int At) first)
    {
        List<(Deed Deed, int At)> parts = [first];
        for (var at = first.At + 1; at < said.Words.Count; at++)
        {
            if (
                said.Words[at - 1] is not ("and" or "then") && said.Breaks[at] is ' '
                || !Vocabulary.IsDeed(said.Words, at)
                || said.Words[at].EndsWith("ed", StringComparison.Ordinal)
            )
            {
                continue;
            }

            var next = Vocabulary.DeedIn(said.Words, at)!.Value;
            var again =
                parts[^1].Deed is Deed.Shutdown or Deed.Stop
                && next.Deed is Deed.Start or Deed.Restart
                && (
                    !said.Words.Skip(at).Contains(Said.Name)
                    || !said.Words.Skip(parts[^1].At).Take(at - parts[^1].At).Contains(Said.Name)
                );
            if (again)
            {
                parts[^1] = (Deed.Restart, parts[^1].At);
            }
            else if (next.Deed != parts[^1].Deed)
            {
                parts.Add(next);
            }
        }

        if (
            parts is [{ Deed: Deed.Shutdown }]
            && said.HasPhrase("and on", "and back on", "and then on", "then on again", "off on")
        )
        {
            parts[0] = (Deed.Restart, parts[0].At);
        }

        return parts;
    }

    // "All but db", "web, not db", "restart plex but don't stop nas".
    private static bool IsLeftOut(Said said, int deed, Mention of) =>
        of.Length > 0
        && said.Words.Take(of.At)
            .Skip(deed + 1)
            .Any(w => w is "not" or "never" or "except" or "excluding" or "but" or "besides");

    private static string WhichOf(Mention of)
    {
        var all = of.Or.Prepend(of).ToList();
        var same = all.Select(m => m.Called).Distinct(StringComparer.Ordinal).Count() < all.Count;
        return $"Which one do you mean: {string.Join(" or ", all.Select(m => same && m.Guest is { } guest ? $"{guest.Name} ({guest.Vmid} on {guest.Node})" : m.Called))}?";
    }
}
