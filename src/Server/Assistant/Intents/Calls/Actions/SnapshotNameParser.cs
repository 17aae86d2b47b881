using System.Collections.Frozen;
using System.Globalization;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Calls.Actions;

/// <summary>Finds the snapshot name in a message, or chooses a name for a new snapshot.</summary>
internal sealed class SnapshotNameParser(TokenizedText input, ActionDetailParser details)
{
    private static readonly FrozenSet<string> SnapshotAdjectives = WordLists.GetSet("snapshot-adjectives");

    public string ChooseNewName(DateTimeOffset now)
    {
        var requestedName = input.HasPhrase("call it", "name it")
            ? details.FindWordAfter("it")
            : details.FindWordAfter("called", "named", "as", "name");
        // In "create snapshot before-move on nas", the hyphenated word is the snapshot name.
        requestedName ??= details.FindWordAfter("snapshot") is { } next && next.Contains('-') ? next : null;
        if (requestedName is not null && SanitizeSnapshotName(requestedName) is { } sanitized)
        {
            return sanitized;
        }

        return ParseSnapshotPurpose() is { } purpose
            ? SanitizeSnapshotName(purpose)!
            : $"jarvis-{now.UtcDateTime.ToString("yyyyMMdd-HHmm", CultureInfo.InvariantCulture)}";
    }

    public string? FindExistingName()
    {
        if (
            details.FindWordAfter("called", "named", "snapshot", "to", "point") is { } after
            && !Vocabulary.IsStopWord(after)
            && after is not ("snapshot" or "last" or "latest" or "of" or "previous")
        )
        {
            return after;
        }

        if (
            details.FindWordBefore("snapshot") is { } before
            && !Vocabulary.IsStopWord(before)
            && !Vocabulary.IsCoreWord(before)
            && !SnapshotAdjectives.Contains(before)
        )
        {
            return before;
        }

        return null;
    }

    // "before I upgrade it" → before-upgrade
    private string? ParseSnapshotPurpose()
    {
        var index = input.Words.ToList().IndexOf("before");
        if (index < 0)
        {
            return null;
        }

        var rest = input
            .Words.Skip(index + 1)
            .Where(w => !Vocabulary.IsStopWord(w) && w is not ("start" or "begin" or "going" or "my"))
            .Take(3)
            .ToList();
        return rest.Count == 0 ? null : $"before-{string.Join('-', rest.Select(Stem))}";
    }

    private static string Stem(string word)
    {
        if (word is "upgrading" or "upgraded")
        {
            return "upgrade";
        }

        return word is "updating" ? "update" : word;
    }

    /// <summary>
    /// Returns a name that Proxmox accepts: a letter, then letters, digits, dashes or underscores, up to 40 characters.
    /// </summary>
    private static string? SanitizeSnapshotName(string text)
    {
        var name = string.Concat(text.Select(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-' ? c : '-')).Trim('-');
        if (name.Length > 0 && !char.IsAsciiLetter(name[0]))
        {
            name = "s" + name;
        }

        if (name.Length < 2)
        {
            return null;
        }

        return name.Length > 40 ? name[..40].TrimEnd('-') : name;
    }
}
