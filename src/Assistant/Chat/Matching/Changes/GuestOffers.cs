namespace Jarvis.Assistant.Chat;

/// <summary>
/// Answers the requests about one guest that no tool takes as they are worded: a disk's new size, quoted notes, and
/// what only the dashboard can do. The lexicon's <c>offer.*</c> section must account for every word.
/// </summary>
internal static class GuestOffers
{
    private static readonly (string Section, string Text)[] Advice =
    [
        ("offer.leave-job", "To take it out of a backup job, edit the job under **Backups → Jobs**."),
        ("offer.shrink", "Proxmox cannot shrink a disk."),
        (
            "offer.protection",
            "To keep Jarvis from changing it, add it under **Settings → Safety → Protected targets**."
        ),
    ];

    public static Intent? Create(Utterance original, DialogueContext context)
    {
        var message = original.WithText(TextValueReader.Quoted().Replace(original.Tokenized.Text, "quotation"));
        // In "grow the disk to 120", the number is no guest's ID.
        var names = ReferenceResolver
            .Resolve(message, context)
            ?.Where(m => !message.Tokenized.HasPhrase($"to {m.Guest?.Vmid}"))
            .ToList();
        var previous = context.Target is { } target ? target with { At = 0, Length = 0 } : null;
        if (
            (names is [var only] ? only : previous) is not { Guest: not null, Exact: true, Or: [] } guest
            || names?.Count > 1
        )
        {
            return null;
        }

        var tokens = Token.Split(message, [guest]);
        if (Asks("offer.notes") && TextValueReader.Quoted().Matches(original.Tokenized.Text) is [var quotation])
        {
            var notes = quotation.Groups["value"].Value;
            var arguments = TargetArguments.ForGuest(guest, message.Clusters, ("description", notes));
            return new Intent.ToolCalls([new("update_guest", arguments)], IsExact: false)
            {
                Target = guest,
                Action = ActionKind.Change,
                Preamble = $"“{notes}” would replace the current notes.",
            };
        }

        if (Asks("offer.disk-size") && ReadSize(tokens) is { } bytes)
        {
            return new DiskGrowth(guest, message.Clusters).GrowTo(bytes);
        }

        return Array.Find(Advice, advice => Asks(advice.Section)).Text is { } text
            ? new Intent.DirectReply($"I did not change {guest.Guest.DisplayName}. {text}") { Subject = guest }
            : null;

        bool Asks(string section)
        {
            var accounted = message.Lexicon.Mark(tokens, "any", section);
            return message.Lexicon.Matches(section, tokens)
                && tokens.Index().All(token => token.Item.Name is not null || accounted.Contains(token.Index));
        }
    }

    /// <summary>A number without a unit is in GiB, as in the Proxmox UI.</summary>
    private static double? ReadSize(IReadOnlyList<Token> tokens)
    {
        var words = tokens.SkipWhile(token => token.Text is not "to").Select(token => token.Text).ToList();
        return QuantityParser.ParseSize(words)?.Bytes
            ?? words.Select(QuantityParser.ParseNumber).LastOrDefault(number => number is not null) * DiskGrowth.Gib;
    }
}
