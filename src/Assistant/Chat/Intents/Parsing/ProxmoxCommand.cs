using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>Translates the <c>qm</c> and <c>pct</c> commands of Proxmox VE into requests.</summary>
internal static partial class ProxmoxCommand
{
    public const string UnsupportedReply =
        "I cannot run this command as written, so nothing was done. Leave out its options, or say what it should do.";

    private static readonly FrozenDictionary<string, string> Translations = WordLists.GetMap("proxmox-commands");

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
            .Select(translation => Fill(translation.Key.Split(' '), words, translation.Value))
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
