using System.Collections.Frozen;
using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Builds the creation, rollback or deletion of a snapshot. One that is selected by its age is only proposed.</summary>
internal sealed class SnapshotCallBuilder(ActionClause clause, Mention guest)
{
    private const string ListTool = "get_snapshots";
    private const int MaxNameLength = 40;

    private static readonly FrozenSet<string> Adjectives = WordLists.GetSet("snapshot-adjectives");

    private TokenizedText Input => clause.Input;

    private bool IsRollback => clause.Kind is ActionKind.Rollback;

    public Intent.ToolCalls BuildNew(DateTimeOffset now)
    {
        // In "create snapshot before-move on nas", the hyphenated word is the snapshot name.
        var hyphenated = clause.FindWordAfter("snapshot") is { } next && next.Contains('-') ? next : null;
        var name = Sanitize(clause.FindNewName() ?? hyphenated ?? FindPurpose())
            ?? $"jarvis-{now.UtcDateTime.ToString("yyyyMMdd-HHmm", CultureInfo.InvariantCulture)}";
        var withMemory =
            PhrasePatterns.Matches("create_snapshot:with_memory", Input.Words) && guest.Guest!.Type is GuestType.Vm;
        return clause.CreateChange("create_snapshot", guest, ("name", name), ("with_memory", withMemory ? true : null));
    }

    public Intent.ToolCalls BuildForExisting()
    {
        if (FindExistingName() is { } name)
        {
            return CreateChange(name);
        }

        var wantsOldest = Input.HasAny("oldest");
        var wantsNewest = Input.HasAny("last", "latest", "newest", "recent");
        var lookup = GuestLookupIntent.Create(ListTool, guest, clause.Clusters, true, list =>
            Propose(list, wantsOldest)
        );
        var example = IsRollback ? $"roll {guest.Called} back to NAME" : $"delete the snapshot NAME of {guest.Called}";
        return !Input.HasAny("snapshots", "backup", "backups", "old") && (IsRollback || wantsOldest || wantsNewest)
            ? lookup
            : lookup with
            {
                Then = null,
                Preamble = $"Specify the snapshot, for example “{example}”.",
            };
    }

    private Intent Propose(JsonElement list, bool wantsOldest)
    {
        var snapshots = list.ReadRows().OrderBy(row => row.ReadTimestamp("at")).ToList();
        if (snapshots.Count == 0)
        {
            return new Intent.DirectReply($"{guest.Guest!.DisplayName} has no snapshots, so nothing was done.");
        }

        if (list.ReadNumber("notShown") > 0)
        {
            return new Intent.DirectReply($"{guest.Guest!.DisplayName} has many snapshots. Ask again with the name.");
        }

        var snapshot = wantsOldest ? snapshots[0] : snapshots[^1];
        var createdAt = Timestamps.Format(snapshot.ReadTimestamp("at"));
        var loss = IsRollback ? " A rollback discards all changes since then." : "";
        return CreateChange(snapshot.ReadString("name")!) with
        {
            IsExact = false,
            Preamble = $"The {(wantsOldest ? "oldest" : "newest")} snapshot is from {createdAt}.{loss}",
        };
    }

    private Intent.ToolCalls CreateChange(string name) =>
        clause.CreateChange(IsRollback ? "rollback_snapshot" : "delete_snapshot", guest, ("name", name));

    private string? FindExistingName()
    {
        var after = clause.FindWordAfter("called", "named", "snapshot", "to", "point");
        if (after is not (null or "snapshot" or "last" or "latest" or "previous") && !Vocabulary.IsStopWord(after))
        {
            return after;
        }

        var before = Input.Words.ElementAtOrDefault(Input.IndexOf("snapshot") - 1);
        var isName = before is not (null or TokenizedText.NamePlaceholder) && !Vocabulary.IsCoreWord(before);
        return isName && !Adjectives.Contains(before!) ? before : null;
    }

    // "before I upgrade it" → before-upgrade
    private string? FindPurpose()
    {
        var words = Input
            .Words.SkipWhile(word => word is not "before")
            .Where(word => !Vocabulary.IsStopWord(word) && word is not ("start" or "begin" or "going"))
            .Take(4)
            .ToList();
        return words.Count > 1 ? string.Join('-', words) : null;
    }

    /// <summary>Returns a name that Proxmox accepts: a letter, then letters, digits, dashes or underscores.</summary>
    private static string? Sanitize(string? text)
    {
        var name = string.Concat($"{text}".Select(c => char.IsAsciiLetterOrDigit(c) || c is '_' ? c : '-')).Trim('-');
        if (name.Length > 0 && !char.IsAsciiLetter(name[0]))
        {
            name = "s" + name;
        }

        return name.Length < 2 ? null : name[..Math.Min(name.Length, MaxNameLength)].TrimEnd('-');
    }
}
