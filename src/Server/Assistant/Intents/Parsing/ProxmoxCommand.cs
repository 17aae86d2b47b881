using System.Text.RegularExpressions;

namespace Jarvis.Server.Assistant.Intents.Parsing;

/// <summary>Translates the <c>qm</c> and <c>pct</c> commands of Proxmox VE into requests.</summary>
internal static partial class ProxmoxCommand
{
    public const string UnsupportedReply =
        "I cannot run this command as written, so nothing was done. Leave out its options, or say what it should do.";

    /// <summary><c>$id</c> is the guest's ID, and any other <c>$</c> word is an argument.</summary>
    private static readonly (string Command, string Request)[] Translations =
    [
        ("list", "list $guests"),
        ("status $id", "status of $id"),
        ("config $id", "config of $id"),
        ("listsnapshot $id", "snapshots of $id"),
        ("start $id", "start $id"),
        ("stop $id", "force stop $id"),
        ("shutdown $id", "shut down $id"),
        ("reboot $id", "reboot $id"),
        ("suspend $id", "suspend $id"),
        ("resume $id", "resume $id"),
        ("unlock $id", "unlock $id"),
        ("destroy $id", "delete $id"),
        ("template $id", "convert $id to a template"),
        ("snapshot $id $name", "take a snapshot of $id called $name"),
        ("rollback $id $name", "roll back $id to snapshot $name"),
        ("delsnapshot $id $name", "delete the snapshot $name of $id"),
        ("migrate $id $node", "migrate $id to $node"),
        ("migrate $id $node --online", "live migrate $id to $node"),
        ("set $id --memory $size", "set the memory of $id to $size MB"),
        ("set $id --cores $count", "set $id to $count cores"),
    ];

    /// <summary>Whether the message has the form of a command. In "pct of memory used", the word means percent.</summary>
    public static bool IsCommand(Utterance message) =>
        message.Tokenized.Words.SkipWhile(word => word is "sudo").ToList() is ["qm" or "pct", var next, ..]
        && !Vocabulary.IsStopWord(next);

    /// <summary>Returns null unless the whole message is a command with a translation, so that no option is dropped.</summary>
    public static Utterance? Translate(Utterance message)
    {
        var command = Command().Match(message.Tokenized.Text);
        if (!command.Success)
        {
            return null;
        }

        var words = command.Groups["word"].Captures.Select(word => word.Value).ToList();
        var guests = command.Groups["qm"].Success ? "vms" : "containers";
        var request = Translations
            .Select(translation => Fill(translation.Command.Split(' '), words, translation.Request))
            .FirstOrDefault(text => text is not null);
        return request is null
            ? null
            : message.WithText(request.Replace("$guests", guests, StringComparison.Ordinal) + command.Groups["place"]);
    }

    private static string? Fill(string[] pattern, List<string> words, string request)
    {
        if (pattern.Length != words.Count || !pattern.Zip(words).All(pair => Accepts(pair.First, pair.Second)))
        {
            return null;
        }

        return pattern
            .Zip(words)
            .Where(pair => pair.First.StartsWith('$'))
            .Aggregate(request, (text, pair) => text.Replace(pair.First, pair.Second, StringComparison.Ordinal));
    }

    // Proxmox accepts an option with one dash or two.
    private static bool Accepts(string element, string word) =>
        element switch
        {
            "$id" => word.All(char.IsAsciiDigit),
            ['$', ..] => !word.StartsWith('-'),
            _ => element.Equals(word, StringComparison.OrdinalIgnoreCase) || element == $"-{word}",
        };

    [GeneratedRegex(
        @"\A[\s`$#]*(?:sudo +)?(?:(?<qm>qm)|pct)(?: +(?<word>[\w.-]+))+?(?<place> +(?:on|in) +[\w.-]+)?[\s`]*\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Command();
}
