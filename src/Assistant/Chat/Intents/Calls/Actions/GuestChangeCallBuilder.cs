using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Builds the call that changes a guest's disk size, memory, cores, tags or start at boot.</summary>
internal sealed partial class GuestChangeCallBuilder(ActionClause clause, Mention guest)
{
    private const string Tool = "update_guest";

    /// <summary>Phrases that refer to the "Start at boot" setting of a guest.</summary>
    public static readonly string[] StartAtBootPhrases = WordLists.Get("start-at-boot-phrases");

    private TokenizedText Input => clause.Input;

    private GuestView Current => guest.Guest!;

    private bool NamesMemory => PhrasePatterns.Matches("value.memory", Input.Words);

    private bool NamesCores => PhrasePatterns.Matches("value.cores", Input.Words);

    public Intent Build()
    {
        // The words have no signs, so "-2 GB" would be read as 2 GB.
        if (NegativeNumber().IsMatch(Input.Text))
        {
            return new Intent.DirectReply("The amount cannot be negative, so nothing was changed. Say the new total.");
        }

        // "Enlarge" refers to a disk unless the message names memory or cores. "Change" refers to a disk only if the
        // message names one.
        var disk = Input.Words.FirstOrDefault(word => DiskName().IsMatch(word));
        var namesDisk = disk is not null || Input.HasAny("disk", "storage", "space");
        if (!NamesMemory && !NamesCores && (namesDisk || clause.Kind is ActionKind.Resize))
        {
            return BuildResize(disk ?? (Current.Type is GuestType.Container ? "rootfs" : null));
        }

        if (Input.HasPhrase(StartAtBootPhrases))
        {
            var isOff = Input.HasAny("not", "off", "no", "disable", "without", "stop", "never");
            return clause.CreateChange(Tool, guest, ("onboot", !isOff));
        }

        return ParseTags() is { } tags ? clause.CreateChange(Tool, guest, ("tags", tags)) : BuildResourceChange();
    }

    private Intent BuildResize(string? disk)
    {
        var gib = (long?)RoundUp(QuantityParser.ParseSize(GetAmountWords())?.Bytes / DiskGrowth.Gib);
        var change = clause.CreateChange(DiskGrowth.Tool, guest, ("disk", disk), ("add_gib", gib));
        if (gib is null)
        {
            return ActionClause.Ask($"How many GiB should I add to the disk of {Current.Name}?", change, "add_gib");
        }

        return disk is null ? new DiskGrowth(guest, clause.Clusters).GrowBy(gib.Value, isExact: true) : change;
    }

    private Intent BuildResourceChange()
    {
        var count = ParseCores();
        if (count % 1 > 0)
        {
            return new Intent.DirectReply("The number of cores must be a whole number, so nothing was changed.");
        }

        var bytes = QuantityParser.ParseSize(GetAmountWords())?.Bytes;
        var memory = (long?)GetTotal(bytes, Current.MaxMemory, NamesMemory) >> 20;
        var cores = (int?)RoundUp(GetTotal(count is >= 1 and <= 512 ? count : null, Current.MaxCpu, NamesCores));
        var change = clause.CreateChange(Tool, guest, ("memory_mib", memory), ("cores", cores));
        if (memory is not null || cores is not null)
        {
            return change;
        }

        const string Total = "What should the new total be?";
        var name = Current.DisplayName;
        var examples = $"“give {Current.Name} 4 cores” or “set the memory of {Current.Name} to 8 GB”";
        var (parameter, question) = Current switch
        {
            { MaxMemory: { } size } when NamesMemory => (
                "memory_mib",
                $"{name} has {Sizes.Format(size)} of memory. {Total}"
            ),
            { MaxCpu: { } cpus } when NamesCores => (
                "cores",
                $"{name} has {DisplayFormat.Pluralize((int)cpus, "core")}. {Total}"
            ),
            _ when (count ?? bytes) is not null => (
                null,
                $"I don't know the current value for {Current.Name}. {Total}"
            ),
            _ => (
                null,
                $"What should I change on {Current.Name}? I can set its cores and memory, for example {examples}."
            ),
        };
        return ActionClause.Ask(question, change, parameter);
    }

    /// <summary>"2 GB more" and "double its memory" have no total if the current value is unknown.</summary>
    private double? GetTotal(double? amount, double? current, bool isNamed)
    {
        var isIncrease =
            Input.HasAny("more", "another", "extra", "additional", "add")
            || Input.HasAny("by") && Input.HasAny("increase", "raise", "bump", "boost", "grow");
        return Input.Words.Where(word => word is "double" or "triple" or "halve").ToList() switch
        {
            _ when amount is not null && PhrasePatterns.Matches("amount.decrease", Input.Words) => current - amount,
            _ when amount is not null => isIncrease ? current + amount : amount,
            ["double"] when isNamed => current * 2,
            ["triple"] when isNamed => current * 3,
            ["halve"] when isNamed => current / 2,
            _ => null,
        };
    }

    private static double? RoundUp(double? value) => value is null ? null : Math.Ceiling(value.Value);

    /// <summary>Returns the words without the names, and without the old value in "from 2 GB to 4 GB".</summary>
    private List<string> GetAmountWords()
    {
        var previous = Lexicon.Default.MarkWords("amount.previous", Input.Words);
        return [.. Input.Words.Select((word, index) => previous.Contains(index) ? "" : word)];
    }

    private double? ParseCores()
    {
        var words = GetAmountWords();
        return Lexicon
            .Default.MarkWords("amount.cores", words)
            .Order()
            .Select(index => QuantityParser.ParseNumber(words[index]))
            .FirstOrDefault(number => number is not null);
    }

    // The guest's other tags are kept.
    private JsonArray? ParseTags()
    {
        var tag = clause.Mentions.FirstOrDefault(m => m.Tag is not null)?.Tag
            ?? clause.FindWordAfter("with", "as", "tag");
        if (!Input.HasAny("tag", "untag", "tags", "tagging") || tag is null || Vocabulary.IsStopWord(tag))
        {
            return null;
        }

        var tags = Input.HasAny("untag", "remove", "delete", "drop")
            ? Current.Tags.Except([tag], StringComparer.OrdinalIgnoreCase)
            : Current.Tags.Union([tag], StringComparer.OrdinalIgnoreCase);
        return [.. tags];
    }

    [GeneratedRegex(@"(?:^|[\s=:(])[-−–]\d|\bminus\s+\d", RegexOptions.IgnoreCase)]
    private static partial Regex NegativeNumber();

    [GeneratedRegex(@"\A(?:scsi|virtio|sata|ide|mp)\d{1,2}\z|\Arootfs\z")]
    private static partial Regex DiskName();
}
